// Validates module settings with addon-operator, in the same steps as Deckhouse's ModuleConfig webhook.
//
// The argument is the module's config-values.yaml. Standard input is a JSON list of settings. Standard output is a JSON list
// with the reason why each is rejected, or an empty string.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

	"github.com/flant/addon-operator/pkg/utils"
	"github.com/flant/addon-operator/pkg/values/validation"
)

const (
	root     = "settings"
	rulesKey = "x-deckhouse-validations"
)

func main() {
	text, err := os.ReadFile(os.Args[1])
	check(err)
	storage, err := validation.NewSchemaStorage(text, nil)
	check(err)
	schema := storage.Schemas[validation.ConfigValuesSchema]
	if rules, ok := schema.Extensions[rulesKey].([]any); ok {
		schema.Extensions[rulesKey] = slices.DeleteFunc(rules, isAboutUpdates)
	}

	var all []map[string]any
	check(json.NewDecoder(os.Stdin).Decode(&all))
	reasons := make([]string, len(all))
	for i, settings := range all {
		if err := validate(storage, settings); err != nil {
			reasons[i] = err.Error()
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(reasons))
}

func validate(storage *validation.SchemaStorage, settings map[string]any) (err error) {
	// MergeValues panics on null in some lists. A webhook that panics fails the request.
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("panic: %v", reason)
		}
	}()
	defaults := map[string]any{}
	validation.ApplyDefaults(defaults, storage.Schemas[validation.ConfigValuesSchema])
	return storage.ValidateConfigValues(root, utils.MergeValues(utils.Values{root: defaults}, utils.Values{root: settings}))
}

// This version of addon-operator cannot compile a rule that compares the settings with earlier ones.
func isAboutUpdates(rule any) bool {
	return strings.Contains(fmt.Sprint(rule), "oldSelf")
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
