package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// world is the whole state of the cloud. world.ts reads it.
type world struct {
	// Resources by ID. Each has the additional field "kind", such as "Instance".
	Resources map[string]object `json:"resources"`
	// Files in Object Storage, by BUCKET/KEY.
	Files map[string][]byte `json:"files"`
	// Each change in order, such as "Stop Instance prod-master-0".
	Journal []string `json:"journal"`
	// The operations that are held, or have been, by ID.
	Operations map[string]*operation `json:"operations"`
	// Unless this is nil, the first operation with each journal entry is held, and noted here.
	Held map[string]bool `json:"held"`
	// Whether a target needs no machine, and outlives it.
	AllowsUnusedTargets bool `json:"allowsUnusedTargets"`
	// A missing quota is unlimited.
	Quotas        map[string]int64 `json:"quotas"`
	ImageVersion  int              `json:"imageVersion"`
	LastID        int              `json:"lastId"`
	LastAddressID int              `json:"lastAddressId"`
}

func loadWorld(file string) *world {
	w := &world{
		Resources: map[string]object{}, Files: map[string][]byte{}, Journal: []string{}, Quotas: map[string]int64{},
		Operations: map[string]*operation{},
	}
	content, err := os.ReadFile(file)
	if !os.IsNotExist(err) {
		check(json.Unmarshal(must(content, err), w))
	}
	return w
}

// save replaces the file in one step, because tests read it at any time.
func (w *world) save(file string) {
	check(os.WriteFile(file+".new", must(json.Marshal(w)), 0o600))
	check(os.Rename(file+".new", file))
}

func (w *world) newID(kind string) string {
	w.LastID++
	return fmt.Sprintf("%.3s%017d", strings.ToLower(kind), w.LastID)
}

// newPublicAddress returns an address from a documentation range. A released address returns only after all others.
func (w *world) newPublicAddress() string {
	w.LastAddressID++
	address := fmt.Sprintf("198.51.100.%d", w.LastAddressID%254+1)
	if len(w.findMentions(address)) > 0 {
		return w.newPublicAddress()
	}
	return address
}

func (w *world) find(kind, id string) (object, error) {
	if resource := w.Resources[id]; resource.text("kind") == kind {
		return resource, nil
	}
	return nil, status.Errorf(codes.NotFound, "%s %s not found", kind, id)
}

// all returns the resources of a kind, the oldest first.
func (w *world) all(kind string) (resources []object) {
	for _, id := range slices.Sorted(maps.Keys(w.Resources)) {
		if w.Resources[id].text("kind") == kind {
			resources = append(resources, w.Resources[id])
		}
	}
	return resources
}

// findMentions returns the resources that have this value, such as an ID or an address, in any field.
func (w *world) findMentions(value string) (resources []object) {
	for _, resource := range w.Resources {
		if strings.Contains(string(must(json.Marshal(resource))), `"`+value+`"`) {
			resources = append(resources, resource)
		}
	}
	return resources
}
