package main

import (
	"fmt"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// operation is a change that the cloud has accepted. One that is held runs until a test ends it.
type operation struct {
	ID string `json:"id"`
	// As in the journal.
	Entry    string `json:"entry"`
	Call     call   `json:"call"`
	Resource object `json:"resource"`
	Metadata object `json:"metadata"`
	IsDone   bool   `json:"isDone"`
	// Why it has failed.
	Failure string `json:"failure"`
	// Whether the client's wait has timed out.
	IsLate bool `json:"isLate"`
}

// statusesDuring has the status of a resource while an operation runs. The others show none.
var statusesDuring = map[string]string{
	"Create Instance": "PROVISIONING", "Start Instance": "STARTING", "Stop Instance": "STOPPING", "Update Instance": "UPDATING",
	"Delete Instance": "DELETING", "Create Disk": "CREATING", "Delete Disk": "DELETING",
}

// message is the operation in the form of the API.
func (o *operation) message() object {
	// The provider reads no metadata that is specific to another verb.
	verb := "Update"
	if o.Call.Verb == "Create" || o.Call.Verb == "Delete" {
		verb = o.Call.Verb
	}
	prefix := "type.googleapis.com/" + o.Call.Package + "."
	o.Resource["@type"], o.Metadata["@type"] = prefix+o.Call.Kind, prefix+verb+o.Call.Kind+"Metadata"
	message := object{"id": o.ID, "done": o.IsDone, "metadata": o.Metadata}
	if o.Failure != "" {
		message["error"] = object{"code": codes.Internal, "message": o.Failure}
	} else if o.IsDone {
		message["response"] = o.Resource
	}
	return message
}

func (w *world) findOperation(id string) (object, error) {
	found, exists := w.Operations[id]
	if !exists {
		return nil, status.Errorf(codes.NotFound, "operation %s not found", id)
	}
	if found.IsLate {
		return nil, status.Error(codes.DeadlineExceeded, "context deadline exceeded")
	}
	return found.message(), nil
}

// runningOn returns the operation that is changing a resource, or nil.
func (w *world) runningOn(id string) *operation {
	for _, one := range w.Operations {
		if !one.IsDone && one.Resource.text("id") == id {
			return one
		}
	}
	return nil
}

// showStatus gives a resource the status of its running operation.
func (w *world) showStatus(resource object) {
	if one := w.runningOn(resource.text("id")); one != nil {
		if during, exists := statusesDuring[one.Call.Verb+" "+one.Call.Kind]; exists {
			resource["status"] = during
		}
	}
}

// hold keeps an operation running. A new resource exists from the start. Any other change is made at the end.
func (w *world) hold(held *operation) {
	held.ID, held.IsDone = w.newID("Operation"), false
	w.Operations[held.ID], w.Held[held.Entry] = held, true
}

// endOperation ends a held operation. One that fails leaves the world as it was before.
func (c *cloud) endOperation(id string, succeeds bool) error {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	w := c.read()
	held, exists := w.Operations[id]
	if !exists || held.IsDone {
		return fmt.Errorf("no operation %s is running", id)
	}
	held.IsDone = true
	resource := w.Resources[held.Resource.text("id")]
	var err error
	if isCreation := held.Call.Verb == "Create"; succeeds && !isCreation {
		held.Resource = resource
		err = w.apply(held.Call, resource, held.Metadata)
	} else if !succeeds && isCreation {
		err = w.delete(resource)
	}
	if err != nil {
		return err
	}
	if !succeeds {
		held.Failure = "the operation has failed"
		w.Journal = append(w.Journal, "FAILED "+held.Entry)
		w.save(c.file)
		return nil
	}
	return c.commit(w, held)
}
