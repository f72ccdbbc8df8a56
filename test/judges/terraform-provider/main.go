// A provider of Terraform for tests. It serves the schema of any provider, and behaves as one with a cloud behind it: what
// the cloud decides is unknown at plan and known after apply, some changes replace a resource, some stop a machine. It has
// no cloud: the state of Terraform is all there is.
//
//	terraform-provider FOLDER
//
// Terraform starts it and speaks with it by its plugin protocol. FOLDER holds schema.json, in the form of
// `terraform providers schema -json`, and rules.json: rules.go says what stands there. The file that
// KVORUM_TERRAFORM_JOURNAL names gets two lines of JSON a change, one when it begins and one when it ends. A machine that is made,
// stopped or deleted is down for KVORUM_TERRAFORM_DOWNTIME, such as 300ms: so two that are down at once are seen together.
// A resource with the name KVORUM_TERRAFORM_GONE is no longer there, as if somebody had deleted it in the cloud's console.
// A data source finds a resource by its name only if KVORUM_TERRAFORM_EXISTING has that name among its words.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: terraform-provider FOLDER")
		os.Exit(2)
	}
	served := &provider{journal: os.Getenv("KVORUM_TERRAFORM_JOURNAL"), gone: os.Getenv("KVORUM_TERRAFORM_GONE")}
	served.existing = strings.Fields(os.Getenv("KVORUM_TERRAFORM_EXISTING"))
	var schemas struct {
		Providers map[string]struct {
			Provider    schema            `json:"provider"`
			Resources   map[string]schema `json:"resource_schemas"`
			DataSources map[string]schema `json:"data_source_schemas"`
		} `json:"provider_schemas"`
	}
	read("schema.json", &schemas)
	read("rules.json", &served.rules)
	if len(schemas.Providers) != 1 {
		fmt.Fprintln(os.Stderr, "schema.json must hold one provider")
		os.Exit(2)
	}
	for name, schemas := range schemas.Providers {
		served.configuration = schemas.Provider
		served.configuration.valueType = schemas.Provider.protocol().ValueType()
		served.resources, served.dataSources = typed(schemas.Resources), typed(schemas.DataSources)
		must(tf6server.Serve(name, func() tfprotov6.ProviderServer { return served }))
	}
}

func read(file string, into any) {
	text, err := os.ReadFile(filepath.Join(os.Args[1], file))
	must(err)
	must(json.Unmarshal(text, into))
}

// must ends the program: Terraform then says that the provider has crashed, and shows why.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
