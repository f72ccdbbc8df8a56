package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

type provider struct {
	// The calls that no test makes: import, functions, ephemeral resources.
	tfprotov6.ProviderServer

	configuration          schema
	resources, dataSources map[string]schema
	rules                  map[string]rules
	journal                string
	// What somebody has deleted outside of Terraform.
	gone string
	// The names that data sources find.
	existing []string
	// The provider's folder, which a resource gets unless it names its own.
	folder string
}

func (p *provider) GetProviderSchema(context.Context, *tfprotov6.GetProviderSchemaRequest) (*tfprotov6.GetProviderSchemaResponse, error) {
	return &tfprotov6.GetProviderSchemaResponse{
		Provider:           p.configuration.protocol(),
		ResourceSchemas:    protocolOf(p.resources),
		DataSourceSchemas:  protocolOf(p.dataSources),
		ServerCapabilities: &tfprotov6.ServerCapabilities{GetProviderSchemaOptional: true},
	}, nil
}

func protocolOf(schemas map[string]schema) map[string]*tfprotov6.Schema {
	result := map[string]*tfprotov6.Schema{}
	for name, schema := range schemas {
		result[name] = schema.protocol()
	}
	return result
}

func (p *provider) GetResourceIdentitySchemas(context.Context, *tfprotov6.GetResourceIdentitySchemasRequest) (*tfprotov6.GetResourceIdentitySchemasResponse, error) {
	return &tfprotov6.GetResourceIdentitySchemasResponse{}, nil
}

func (p *provider) ValidateProviderConfig(_ context.Context, request *tfprotov6.ValidateProviderConfigRequest) (*tfprotov6.ValidateProviderConfigResponse, error) {
	return &tfprotov6.ValidateProviderConfigResponse{PreparedConfig: request.Config}, nil
}

func (p *provider) ConfigureProvider(_ context.Context, request *tfprotov6.ConfigureProviderRequest) (*tfprotov6.ConfigureProviderResponse, error) {
	p.folder = text(unpack(p.configuration, request.Config), "folder_id")
	return &tfprotov6.ConfigureProviderResponse{}, nil
}

func (p *provider) StopProvider(context.Context, *tfprotov6.StopProviderRequest) (*tfprotov6.StopProviderResponse, error) {
	return &tfprotov6.StopProviderResponse{}, nil
}

func (p *provider) ValidateResourceConfig(_ context.Context, request *tfprotov6.ValidateResourceConfigRequest) (*tfprotov6.ValidateResourceConfigResponse, error) {
	return &tfprotov6.ValidateResourceConfigResponse{
		Diagnostics: faults(p.resources[request.TypeName], request.Config),
	}, nil
}

func (p *provider) ValidateDataResourceConfig(_ context.Context, request *tfprotov6.ValidateDataResourceConfigRequest) (*tfprotov6.ValidateDataResourceConfigResponse, error) {
	return &tfprotov6.ValidateDataResourceConfigResponse{
		Diagnostics: faults(p.dataSources[request.TypeName], request.Config),
	}, nil
}

// faults are those that Terraform leaves to the provider, although the schema tells them.
func faults(s schema, config *tfprotov6.DynamicValue) []*tfprotov6.Diagnostic {
	var result []*tfprotov6.Diagnostic
	s.Block.rebuild("", unpack(s, config), func(path string, a *attribute, value tftypes.Value) tftypes.Value {
		switch {
		case a.Required && value.IsNull():
			result = append(result, failure("Missing required argument", path[1:]+" is null"))
		case a.Computed && !a.Optional && !value.IsNull():
			result = append(result, failure("Read-only argument", path[1:]+" can only be read"))
		}
		return value
	})
	return result
}

func (p *provider) UpgradeResourceState(_ context.Context, request *tfprotov6.UpgradeResourceStateRequest) (*tfprotov6.UpgradeResourceStateResponse, error) {
	s := p.resources[request.TypeName]
	// The state can be that of another version, with attributes that are gone.
	options := tfprotov6.UnmarshalOpts{ValueFromJSONOpts: tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true}}
	state, err := request.RawState.UnmarshalWithOpts(s.valueType, options)
	if err != nil {
		return nil, err
	}
	return &tfprotov6.UpgradeResourceStateResponse{UpgradedState: pack(s, state)}, nil
}

func (p *provider) ReadResource(_ context.Context, request *tfprotov6.ReadResourceRequest) (*tfprotov6.ReadResourceResponse, error) {
	s := p.resources[request.TypeName]
	if name := text(unpack(s, request.CurrentState), "name"); name != "" && name == p.gone {
		return &tfprotov6.ReadResourceResponse{NewState: pack(s, tftypes.NewValue(s.valueType, nil))}, nil
	}
	return &tfprotov6.ReadResourceResponse{NewState: request.CurrentState}, nil
}

func (p *provider) ReadDataSource(_ context.Context, request *tfprotov6.ReadDataSourceRequest) (*tfprotov6.ReadDataSourceResponse, error) {
	s := p.dataSources[request.TypeName]
	config := unpack(s, request.Config)
	if name := text(config, "name"); name != "" && !slices.Contains(p.existing, name) {
		return &tfprotov6.ReadDataSourceResponse{Diagnostics: []*tfprotov6.Diagnostic{failure("Not found", name)}}, nil
	}
	state := p.known(s, unknown(s, config), request.TypeName+config.String())
	return &tfprotov6.ReadDataSourceResponse{State: pack(s, state)}, nil
}

func (p *provider) PlanResourceChange(_ context.Context, request *tfprotov6.PlanResourceChangeRequest) (*tfprotov6.PlanResourceChangeResponse, error) {
	s := p.resources[request.TypeName]
	prior, proposed := unpack(s, request.PriorState), unpack(s, request.ProposedNewState)
	if proposed.IsNull() {
		return &tfprotov6.PlanResourceChangeResponse{PlannedState: request.ProposedNewState}, nil
	}
	planned := settled(prior, unknown(s, proposed))
	response := &tfprotov6.PlanResourceChangeResponse{PlannedState: pack(s, planned)}
	if !prior.IsNull() {
		response.RequiresReplace = p.rules[request.TypeName].replacing(prior, planned)
	}
	return response, nil
}

func (p *provider) ApplyResourceChange(_ context.Context, request *tfprotov6.ApplyResourceChangeRequest) (*tfprotov6.ApplyResourceChangeResponse, error) {
	s, rules := p.resources[request.TypeName], p.rules[request.TypeName]
	prior, planned := unpack(s, request.PriorState), unpack(s, request.PlannedState)
	// What can stop is a machine: one that is made or deleted does not run either.
	change := change{Type: request.TypeName, Name: text(planned, "name"), Down: len(rules.Stop) > 0}
	seed := text(prior, "id")
	switch {
	case prior.IsNull():
		change.Action = "create"
		seed = request.TypeName + planned.String()
	case planned.IsNull():
		change.Action, change.Name = "delete", text(prior, "name")
	default:
		change.Action = "update"
		path := rules.stopping(prior, planned)
		if path != nil && !allowed(planned, "allow_stopping_for_update") {
			return &tfprotov6.ApplyResourceChangeResponse{
				NewState: request.PriorState,
				Diagnostics: []*tfprotov6.Diagnostic{
					failure("The machine would have to stop", fmt.Sprintf("%s: allow_stopping_for_update is not true", path)),
				},
			}, nil
		}
		change.Down = path != nil
	}
	p.record(change)
	return &tfprotov6.ApplyResourceChangeResponse{NewState: pack(s, p.known(s, planned, seed))}, nil
}

// unknown leaves open what the cloud will decide.
func unknown(s schema, value tftypes.Value) tftypes.Value {
	return s.Block.rebuild("", value, func(_ string, a *attribute, value tftypes.Value) tftypes.Value {
		if a.Computed && value.IsNull() {
			return tftypes.NewValue(value.Type(), tftypes.UnknownValue)
		}
		return value
	})
}

// known decides it: the same for the same seed.
func (p *provider) known(s schema, value tftypes.Value, seed string) tftypes.Value {
	return s.Block.rebuild("", value, func(path string, _ *attribute, value tftypes.Value) tftypes.Value {
		if value.IsKnown() {
			return value
		}
		if path == ".folder_id" && p.folder != "" {
			return tftypes.NewValue(tftypes.String, p.folder)
		}
		return decided(value.Type(), seed+path)
	})
}

func decided(t tftypes.Type, seed string) tftypes.Value {
	switch t := t.(type) {
	case tftypes.List:
		return tftypes.NewValue(t, []tftypes.Value{decided(t.ElementType, seed)})
	case tftypes.Set:
		return tftypes.NewValue(t, []tftypes.Value{decided(t.ElementType, seed)})
	case tftypes.Map:
		return tftypes.NewValue(t, map[string]tftypes.Value{})
	case tftypes.Object:
		fields := map[string]tftypes.Value{}
		for name, t := range t.AttributeTypes {
			fields[name] = decided(t, seed+"."+name)
		}
		return tftypes.NewValue(t, fields)
	}
	switch {
	case t.Is(tftypes.Bool):
		return tftypes.NewValue(t, false)
	case t.Is(tftypes.Number):
		return tftypes.NewValue(t, 1)
	}
	digest := sha256.Sum256([]byte(seed))
	return tftypes.NewValue(t, "c"+hex.EncodeToString(digest[:])[:19])
}

func unpack(s schema, value *tfprotov6.DynamicValue) tftypes.Value {
	result, err := value.Unmarshal(s.valueType)
	must(err)
	return result
}

func pack(s schema, value tftypes.Value) *tfprotov6.DynamicValue {
	result, err := tfprotov6.NewDynamicValue(s.valueType, value)
	must(err)
	return &result
}

// text gives a text of a resource; an empty one where it has none.
func text(value tftypes.Value, name string) string {
	var result *string
	if field := at(value, tftypes.NewAttributePath().WithAttributeName(name)); field != nil && field.IsKnown() {
		must(field.As(&result))
	}
	if result == nil {
		return ""
	}
	return *result
}

func allowed(value tftypes.Value, name string) bool {
	var result *bool
	if field := at(value, tftypes.NewAttributePath().WithAttributeName(name)); field != nil {
		must(field.As(&result))
	}
	return result != nil && *result
}

func failure(summary, detail string) *tfprotov6.Diagnostic {
	return &tfprotov6.Diagnostic{Severity: tfprotov6.DiagnosticSeverityError, Summary: summary, Detail: detail}
}
