package main

import (
	"fmt"
	"net/netip"
	"slices"
)

const running, stopped = "RUNNING", "STOPPED"

var fieldsThatNeedAStop = []string{"resourcesSpec", "platformId", "networkSettings", "placementPolicy", "schedulingPolicy"}

// interfaceOf returns the first network interface. The stacks create no other.
func interfaceOf(instance object) object {
	if interfaces := instance.children("networkInterfaces"); len(interfaces) > 0 {
		return interfaces[0]
	}
	return object{}
}

func addressOf(instance object) object { return interfaceOf(instance).child("primaryV4Address") }
func natOf(instance object) object     { return addressOf(instance).child("oneToOneNat") }

func attachmentsOf(instance object) []object {
	if !instance.has("bootDisk") {
		return nil
	}
	return append(instance.children("secondaryDisks"), instance.child("bootDisk"))
}

func (w *world) createInstance(instance object) {
	if !instance.has("hostname") {
		instance["hostname"] = instance["id"]
	}
	instance["status"], instance["fqdn"] = running, instance.text("hostname")+".ru-central1.internal"
	// The provider expects these, even if they are empty.
	for _, field := range []string{"schedulingPolicy", "placementPolicy", "metadataOptions"} {
		instance[field] = instance.child(field)
	}

	instance.rename("bootDiskSpec", "bootDisk")
	instance.rename("secondaryDiskSpecs", "secondaryDisks")
	for _, attachment := range attachmentsOf(instance) {
		w.resolveAttachment(instance, attachment)
	}

	instance.rename("networkInterfaceSpecs", "networkInterfaces")
	for index, card := range instance.children("networkInterfaces") {
		address := asObject(card.take("primaryV4AddressSpec"))
		if !address.has("address") {
			address["address"] = w.findFreeAddress(card.text("subnetId"))
		}
		if spec := address.take("oneToOneNatSpec"); spec != nil {
			address["oneToOneNat"] = w.newNat(asObject(spec))
		}
		card["index"], card["primaryV4Address"] = fmt.Sprint(index), address
	}
}

// resolveAttachment creates the disk, unless the attachment names an existing one.
func (w *world) resolveAttachment(instance, attachment object) {
	if !attachment.has("mode") {
		attachment["mode"] = "READ_WRITE"
	}
	if !attachment.has("diskSpec") {
		return
	}
	disk := asObject(attachment.take("diskSpec"))
	disk["id"], disk["kind"], disk["zoneId"], disk["folderId"] = w.newID("Disk"), "Disk", instance["zoneId"], instance["folderId"]
	w.resolveSpecs(disk)
	w.Resources[disk.text("id")], attachment["diskId"] = disk, disk["id"]
}

func (w *world) findFreeAddress(subnetID string) string {
	address := rangeOf(w.Resources[subnetID]).Addr().Next().Next().Next()
	for address.IsValid() && len(w.findMentions(address.String())) > 0 {
		address = address.Next()
	}
	return address.String()
}

// rangeOf returns the first range of a subnet. It is invalid if there is none.
func rangeOf(subnet object) (prefix netip.Prefix) {
	if blocks := subnet.list("v4CidrBlocks"); len(blocks) > 0 {
		prefix, _ = netip.ParsePrefix(fmt.Sprint(blocks[0]))
	}
	return prefix
}

func (w *world) newNat(spec object) object {
	nat := object{"ipVersion": "IPV4", "address": spec["address"], "dynamic": !spec.has("address")}
	w.ensurePublicAddress(nat)
	return nat
}

// changeInstance runs the methods that only instances have.
func (w *world) changeInstance(call call, instance object) error {
	request, nat := call.Request, natOf(instance)
	switch call.Verb {
	case "Stop":
		instance["status"] = stopped
		if nat["dynamic"] == true {
			delete(nat, "address")
		}
	case "Start":
		instance["status"] = running
		if nat["dynamic"] == true {
			w.ensurePublicAddress(nat)
		}
	case "AddOneToOneNat":
		addressOf(instance)["oneToOneNat"] = w.newNat(request.child("oneToOneNatSpec"))
	case "RemoveOneToOneNat":
		delete(addressOf(instance), "oneToOneNat")
	case "UpdateNetworkInterface":
		for _, field := range maskedFields(request) {
			interfaceOf(instance)[field] = request[field]
		}
		if spec := asObject(interfaceOf(instance).take("primaryV4AddressSpec")); spec.has("address") {
			addressOf(instance)["address"] = spec["address"]
		}
	case "AttachDisk":
		attachment := request.child("attachedDiskSpec")
		w.resolveAttachment(instance, attachment)
		instance["secondaryDisks"] = append(instance.list("secondaryDisks"), attachment)
	case "DetachDisk":
		instance["secondaryDisks"] = slices.DeleteFunc(instance.list("secondaryDisks"), func(attachment any) bool {
			return asObject(attachment)["diskId"] == request["diskId"]
		})
	default:
		return call.unimplemented()
	}
	return nil
}
