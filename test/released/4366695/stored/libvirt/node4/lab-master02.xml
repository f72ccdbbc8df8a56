<metadata><kvorum:machine xmlns:kvorum="urn:kvorum:libvirt:1" cluster="4a51436727e34267a3824747dc7b90ff66c852a89f28564eb4258521d23a3418" stage="ready" settings="domainType:kvm machine:q35 cpu:host-passthrough bridge:br0 autostart:true"/></metadata>
<mac address='52:54:00:66:e5:d1'/>
