package main

import (
	"fmt"
	"slices"
)

func (w *world) query(call call) (object, error) {
	switch call.kind {
	case "ApiEndpoint":
		return listEndpoints(), nil
	case "Image":
		return w.findImage(call.request), nil
	}
	if call.verb != "Get" && call.verb != "ListSubnets" {
		return nil, call.unimplemented()
	}
	id := call.request.text(call.idField())
	resource, err := w.find(call.kind, id)
	if call.verb == "ListSubnets" {
		isElsewhere := func(subnet object) bool { return subnet.text("networkId") != id }
		return object{"subnets": slices.DeleteFunc(w.all("Subnet"), isElsewhere)}, err
	}
	return resource, err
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
