<domain type='kvm'>
  <name>prod-worker01</name>
  <uuid>1e387909-1372-81ca-8321-fc220762388f</uuid>
  <metadata/>
  <memory unit='MiB'>6144</memory>
  <vcpu>2</vcpu>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <boot dev='hd'/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  <cpu mode='host-passthrough'/>
  <clock offset='utc'/>
  <devices>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='unmap'/>
      <source file='/var/lib/libvirt/images/prod-worker01-root.qcow2'/>
      <target dev='vda' bus='virtio'/>
      <serial>root</serial>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='unmap'/>
      <source file='/var/lib/libvirt/images/prod-worker01-containers.qcow2'/>
      <target dev='vdb' bus='virtio'/>
      <serial>containers</serial>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='raw'/>
      <source file='/var/lib/libvirt/images/prod-worker01.iso'/>
      <target dev='vdc' bus='virtio'/>
      <readonly/>
    </disk>
    <video>
      <model type='vga'/>
    </video>
    <interface type='bridge'>
      <mac address='52:54:00:83:94:0c'/>
      <source bridge='br0'/>
      <model type='virtio'/>
    </interface>
    <controller type='usb' model='none'/>
    <serial type='pty'/>
    <console type='pty'/>
    <channel type='unix'>
      <target type='virtio' name='org.qemu.guest_agent.0'/>
    </channel>
    <rng model='virtio'>
      <backend model='random'>/dev/urandom</backend>
    </rng>
  </devices>
</domain>
