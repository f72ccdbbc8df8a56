package main

import (
	"fmt"
	"slices"
	"strings"
)

func (w *world) query(call call) (object, error) {
	switch call.Kind {
	case "ApiEndpoint":
		return listEndpoints(), nil
	case "Image":
		return w.findImage(call.Request), nil
	case "Operation":
		return w.findOperation(call.Request.text("operationId"))
	}
	if call.Verb == "List" {
		return w.listByName(call), nil
	}
	if call.Verb != "Get" && call.Verb != "ListSubnets" {
		return nil, call.unimplemented()
	}
	id := call.Request.text(call.idField())
	resource, err := w.find(call.Kind, id)
	if call.Verb == "ListSubnets" {
		isElsewhere := func(subnet object) bool { return subnet.text("networkId") != id }
		return object{"subnets": slices.DeleteFunc(w.all("Subnet"), isElsewhere)}, err
	}
	w.showStatus(resource)
	return resource, err
}

// listByName answers the only listing that the provider asks for. The field of the answer is named after the kind.
func (w *world) listByName(call call) object {
	found := slices.DeleteFunc(w.all(call.Kind), func(resource object) bool {
		return resource["folderId"] != call.Request["folderId"] ||
			strings.ReplaceAll(call.Request.text("filter"), " ", "") != fmt.Sprintf("name=%q", resource.text("name"))
	})
	return object{strings.TrimSuffix(call.idField(), "Id") + "s": found}
}

func listEndpoints() object {
	var endpoints []object
	for _, service := range []string{"endpoint", "compute", "vpc", "load-balancer", "operation", "iam"} {
		endpoints = append(endpoints, object{"id": service, "address": apiAddress})
	}
	return object{"endpoints": endpoints}
}

// findImage knows every ID and every family.
func (w *world) findImage(request object) object {
	id := request.text("imageId")
	if id == "" {
		id = fmt.Sprintf("fd8-%s-%d", request.text("family"), w.ImageVersion)
	}
	return object{
		"id": id, "family": request["family"], "folderId": "standard-images", "status": "READY",
		"minDiskSize": fmt.Sprint(5 * gigabyte), "os": object{"type": "LINUX"},
	}
}
