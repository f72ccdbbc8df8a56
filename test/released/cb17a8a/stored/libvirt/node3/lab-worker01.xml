<metadata><kvorum:machine xmlns:kvorum="urn:kvorum:libvirt:1" cluster="b2f86595bd2f04260c9e062a793348f107305f04dd9e499eff9ead9e7bbd5621" stage="ready" settings="domainType:kvm machine:q35 cpu:host-passthrough bridge:br0 autostart:true" masters="10.150.0.161 10.150.0.162 10.150.0.163"/></metadata>
<mac address='52:54:00:69:f9:e9'/>
