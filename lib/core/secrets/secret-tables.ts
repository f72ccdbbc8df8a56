// What is known about the fields of kinds that have no schema here. Paths are joined by dots, without list indexes.

/** The fields that hold a secret whatever their value, by kind. */
export const SECRET_FIELDS: ReadonlyMap<string, RegExp> = new Map([
  ['ClusterLogDestination', /\.(?:auth\.aws(?:Access|Secret)Key|clientCrt\.key(?:File|Pass)|password|token)$/],
  ['CustomAlertmanager', /^spec\.external\.(?:tls\.key|auth\.basic\.(?:password|bearerToken))$/],
  ['DexProvider', /\.(?:clientSecret|bindPW)$/],
  ['EncryptionConfiguration', /\.secret$/],
  ['GrafanaAdditionalDatasource', /^spec\.secureJsonData\./],
  [
    'ModuleConfig',
    /^spec\.settings\.(?:registry\.(?:direct|unmanaged|proxy)\.license|tlsParameters\.(?:mtls\.)?clientKey|digitalOceanCredentials|cloudDNSServiceAccount)$/,
  ],
  ['ModuleSource', /^spec\.registry\.dockerCfg$/],
  ['OAuth2Client', /(?:^|\.)secret$/],
  ['PrometheusRemoteWrite', /^spec\.(?:basicAuth\.password|bearerToken|customAuthToken)$/],
  ['SSHConfig', /^sshAgentPrivateKeys\.key$/],
]);

/** Kinds that name or encrypt secrets. The names of their fields mean nothing. */
export const SECRET_STORE_KINDS: ReadonlySet<string> = new Set([
  'ClusterExternalSecret',
  'ClusterPushSecret',
  'ExternalSecret',
  'PushSecret',
  'SealedSecret',
  'SecretProviderClass',
  'SecretsStoreImport',
]);

/** The keys of a Secret whose values are public. All other values are secrets. */
export const PUBLIC_SECRET_KEY =
  /^(?:(?:[\w.-]{0,60}[_.-])?user(?:[_-]?name)?|namespace|known_hosts|(?:ca|tls)\.crt)$/i;

const anyOf = (names: string): RegExp => new RegExp(`^(?:${names.trim().split(/\s+/).join('|')})$`);

/** The public fields under `provider` in the configuration of a cloud. All others are secrets. */
export const PUBLIC_PROVIDER_FIELD = anyOf(`
  apiVersion appId authURL caBundle caCert clientId cloud cloudID controllerUrl domainName enterpriseProjectID folderID
  insecure location namespace networkPolicy oAuth2Url projectID region server subscriptionId tenantID tenantId tenantName
  username`);

/** The public top-level fields of a Deckhouse configuration from a Secret, in addition to those in its schema. */
export const PUBLIC_CONFIGURATION_FIELD = anyOf(`
  account additionalRolePolicies apiVersion baseResourcePool bastion clusterID dhcpOptions edgeGateway existingVPCID
  iamNodeRole kind labels layout location metadata nameservers nsxt organization peeredVNets peeredVPCs provider region
  regionTagCategory serviceEndpoints simple sshAllowList sshKey sshPublicKey standard standardWithNoRouter tags vNetCIDR
  subnetCIDR subnetworkCIDR virtualApplicationName virtualDataCenter vmFolderPath vpcPeering withNAT withoutNAT
  zoneTagCategory [a-zA-Z]{1,30}Network[a-zA-Z]{0,30}`);
