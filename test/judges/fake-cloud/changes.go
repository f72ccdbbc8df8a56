package main

import (
	"maps"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// apply changes a resource. The caller validates the result.
func (w *world) apply(call call, resource, metadata object) (err error) {
	switch {
	case call.Verb == "Create":
		w.Resources[resource.text("id")] = resource
		if call.Kind == "Instance" {
			w.createInstance(resource)
		}
	case call.Verb == "Delete":
		return w.delete(resource)
	case call.Verb == "Update":
		err = update(resource, call.Request)
	case call.Verb == "UpdateRules":
		metadata["addedRuleIds"] = w.updateRules(resource, call.Request)
	case call.Kind == "Instance":
		err = w.changeInstance(call, resource)
	default:
		err = call.unimplemented()
	}
	w.resolveSpecs(resource)
	return err
}

// maskedFields returns the top-level fields that a request updates.
func maskedFields(request object) (fields []string) {
	if !request.has("updateMask") {
		return slices.Collect(maps.Keys(request))
	}
	for _, path := range strings.Split(request.text("updateMask"), ",") {
		field, _, _ := strings.Cut(path, ".")
		fields = append(fields, field)
	}
	return fields
}

func update(resource, request object) error {
	for _, field := range maskedFields(request) {
		if resource.text("status") == running && slices.Contains(fieldsThatNeedAStop, field) {
			return status.Errorf(codes.FailedPrecondition, "instance %s must be stopped to update %s", resource["name"], field)
		}
		if field == "size" && request.number(field) < resource.number(field) {
			return status.Errorf(codes.InvalidArgument, "disk %s cannot shrink", resource["id"])
		}
		resource[field] = request[field]
	}
	return nil
}

func (w *world) delete(resource object) error {
	id := resource.text("id")
	delete(w.Resources, id)
	users := w.findMentions(id)
	if resource.text("kind") == "Instance" {
		w.removeTargetsOf(resource)
	}
	if reserved := resource.child("externalIpv4Address"); reserved.has("address") {
		users = append(users, w.findMentions(reserved.text("address"))...)
	}
	if len(users) > 0 {
		return status.Errorf(codes.FailedPrecondition, "%s %s is in use by %s", resource["kind"], id, users[0]["name"])
	}
	for _, attachment := range attachmentsOf(resource) {
		if attachment["autoDelete"] == true {
			delete(w.Resources, attachment.text("diskId"))
		}
	}
	return nil
}

// updateRules returns the IDs of the rules that it adds to a security group.
func (w *world) updateRules(group, request object) []any {
	group["rules"] = slices.DeleteFunc(group.list("rules"), func(rule any) bool {
		return slices.Contains(request.list("deletionRuleIds"), asObject(rule)["id"])
	})
	return w.addRules(group, request.children("additionRuleSpecs"))
}

func (w *world) addRules(group object, rules []object) (ids []any) {
	for _, rule := range rules {
		if !rule.has("id") {
			rule["id"] = w.newID("Rule")
		}
		group["rules"] = append(group.list("rules"), rule)
		ids = append(ids, rule["id"])
	}
	return ids
}

// resolveSpecs converts the fields that come from a request to those of the resource, and fills in what the cloud chooses.
func (w *world) resolveSpecs(resource object) {
	switch resource.text("kind") {
	case "Instance":
		resource.rename("resourcesSpec", "resources")
	case "Disk":
		resource.rename("imageId", "sourceImageId")
		resource["diskPlacementPolicy"], resource["status"] = resource.child("diskPlacementPolicy"), "READY"
	case "Gateway":
		resource.rename("sharedEgressGatewaySpec", "sharedEgressGateway")
	case "Address":
		resource.rename("externalIpv4AddressSpec", "externalIpv4Address")
		w.ensurePublicAddress(resource.child("externalIpv4Address"))
	case "SecurityGroup":
		w.addRules(resource, resource.children("ruleSpecs"))
		delete(resource, "ruleSpecs")
	case "NetworkLoadBalancer":
		resource.rename("listenerSpecs", "listeners")
		for _, listener := range resource.children("listeners") {
			maps.Copy(listener, asObject(listener.take("externalAddressSpec")))
			maps.Copy(listener, asObject(listener.take("internalAddressSpec")))
			w.ensurePublicAddress(listener)
		}
	}
}

func (w *world) ensurePublicAddress(owner object) {
	if !owner.has("address") {
		owner["address"] = w.newPublicAddress()
	}
}
