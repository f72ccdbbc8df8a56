<domain type='qemu'>
  <name>k8s-master01</name>
  <uuid>5cbb3b72-89de-89ae-8c4f-323e2351c795</uuid>
  <metadata/>
  <memory unit='MiB'>4096</memory>
  <vcpu>2</vcpu>
  <sysinfo type='fwcfg'>
    <entry name='opt/org.example/config' file='/data/images/k8s-master01.ign'/>
  </sysinfo>
  <os>
    <type arch='x86_64' machine='pc'>hvm</type>
    <boot dev='hd'/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  <cpu mode='host-model'/>
  <clock offset='utc'/>
  <devices>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='unmap'/>
      <source file='/data/images/k8s-master01-root.qcow2'/>
      <target dev='vda' bus='virtio'/>
      <serial>root</serial>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='ignore'/>
      <source file='/data/images/k8s-master01-etcd.qcow2'/>
      <target dev='vdb' bus='virtio'/>
      <serial>etcd</serial>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='unmap'/>
      <source file='/data/images/k8s-master01-containers.qcow2'/>
      <target dev='vdc' bus='virtio'/>
      <serial>containers</serial>
    </disk>
    <video>
      <model type='vga'/>
    </video>
    <interface type='bridge'>
      <mac address='52:54:00:1c:72:67'/>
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
