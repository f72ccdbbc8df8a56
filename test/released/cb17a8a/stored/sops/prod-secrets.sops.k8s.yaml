# kvorum digest 1: 584f0131c23ab87995463978077f9ae44000e0f5680c90713ab1d367bbe89465
sops:
    mac: ENC[sample]
