/** A type of file from which podman generates a unit, described by the section named after it. */
export interface QuadletType {
  /** The name of the section. */
  readonly section: string;
  /** The keys of the section. The generator skips a file with any other key. */
  readonly keys: readonly string[];
  /** At least one of these keys is required. */
  readonly needs: readonly string[];
}

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** The types by file extension, with the keys of podman 5.6. */
export const QUADLET_TYPES: Readonly<Record<string, QuadletType>> = {
  container: {
    section: 'Container',
    keys: words(`
      AddCapability AddDevice AddHost Annotation AutoUpdate CgroupsMode ContainerName ContainersConfModule DNS
      DNSOption DNSSearch DropCapability Entrypoint Environment EnvironmentFile EnvironmentHost Exec ExposeHostPort
      GIDMap GlobalArgs Group GroupAdd HealthCmd HealthInterval HealthLogDestination HealthMaxLogCount
      HealthMaxLogSize HealthOnFailure HealthRetries HealthStartPeriod HealthStartupCmd HealthStartupInterval
      HealthStartupRetries HealthStartupSuccess HealthStartupTimeout HealthTimeout HostName IP IP6 Image Label
      LogDriver LogOpt Mask Memory Mount Network NetworkAlias NoNewPrivileges Notify PidsLimit Pod PodmanArgs
      PublishPort Pull ReadOnly ReadOnlyTmpfs ReloadCmd ReloadSignal RemapGid RemapUid RemapUidSize RemapUsers Retry
      RetryDelay Rootfs RunInit SeccompProfile Secret SecurityLabelDisable SecurityLabelFileType SecurityLabelLevel
      SecurityLabelNested SecurityLabelType ServiceName ShmSize StartWithPod StopSignal StopTimeout SubGIDMap
      SubUIDMap Sysctl Timezone Tmpfs UIDMap Ulimit Unmask User UserNS VolatileTmp Volume WorkingDir
    `),
    needs: ['Image', 'Rootfs'],
  },
  volume: {
    section: 'Volume',
    keys: words(`
      ContainersConfModule Copy Device Driver GlobalArgs Group Image Label Options PodmanArgs ServiceName Type User
      VolumeName
    `),
    needs: [],
  },
  network: {
    section: 'Network',
    keys: words(`
      ContainersConfModule DNS DisableDNS Driver Gateway GlobalArgs IPAMDriver IPRange IPv6 InterfaceName Internal
      Label NetworkDeleteOnStop NetworkName Options PodmanArgs ServiceName Subnet
    `),
    needs: [],
  },
  kube: {
    section: 'Kube',
    keys: words(`
      AutoUpdate ConfigMap ContainersConfModule ExitCodePropagation GlobalArgs KubeDownForce LogDriver LogOpt Network
      PodmanArgs PublishPort RemapGid RemapUid RemapUidSize RemapUsers ServiceName SetWorkingDirectory UserNS Yaml
    `),
    needs: ['Yaml'],
  },
  image: {
    section: 'Image',
    keys: words(`
      AllTags Arch AuthFile CertDir ContainersConfModule Creds DecryptionKey GlobalArgs Image ImageTag OS PodmanArgs
      Policy Retry RetryDelay ServiceName TLSVerify Variant
    `),
    needs: ['Image'],
  },
  build: {
    section: 'Build',
    keys: words(`
      Annotation Arch AuthFile ContainersConfModule DNS DNSOption DNSSearch Environment File ForceRM GlobalArgs
      GroupAdd ImageTag Label Network PodmanArgs Pull Retry RetryDelay Secret ServiceName SetWorkingDirectory
      TLSVerify Target Variant Volume
    `),
    needs: ['ImageTag'],
  },
  pod: {
    section: 'Pod',
    keys: words(`
      AddHost ContainersConfModule DNS DNSOption DNSSearch ExitPolicy GIDMap GlobalArgs HostName IP IP6 Label Network
      NetworkAlias PodName PodmanArgs PublishPort RemapGid RemapUid RemapUidSize RemapUsers ServiceName ShmSize
      SubGIDMap SubUIDMap UIDMap UserNS Volume
    `),
    needs: [],
  },
};
