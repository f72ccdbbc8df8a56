import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { isPlain } from '../../../core/schema/type-guards';
import { PLATFORM_LIMITS } from '../../../machine/config/platform';
import type { Judged } from '../../../terraform/check-config';
import { RESOURCE } from '../../codes';
import { DISK_SIZES, DISK_STEP, hasSteps } from '../../facts/disks';
import { isKnownPlatform, sizeProblem, zoneProblem } from '../../facts/platforms';

const MOST_BYTES_OF_A_VALUE = PLATFORM_LIMITS.yandex.bytes;
const MOST_BYTES = 524288;

/** Runs the checks of a machine that involve more than one property. Lazy values are skipped. */
export function validateInstance(config: Judged): readonly Diagnostic[] {
  const { resources, platformId = 'standard-v1', zone, bootDisk, metadata, schedulingPolicy } = config;
  const preemptible = isPlain(schedulingPolicy) && schedulingPolicy.preemptible === true;
  const disk = isPlain(bootDisk) && isPlain(bootDisk.initializeParams) ? bootDisk.initializeParams : {};
  return [
    ...(isPlain(resources) ? validateMachine(platformId, resources, preemptible) : []),
    ...validatePlatform(platformId, zone, 'platformId'),
    ...validateDisk(disk, 'bootDisk.initializeParams.size'),
    ...(isPlain(metadata) ? validateMetadata(metadata) : []),
  ];
}

/** Reports a platform that is not available in a zone. */
export function validatePlatform(platform: unknown, zone: unknown, property: string): readonly Diagnostic[] {
  const found = zoneProblem(zone, platform);
  if (found === undefined) return [];
  const fix = `set ${property} to one of the allowed values, or choose other zones`;
  return [problem(RESOURCE.size, property, 'this platform is not available in the zone', { ...found, fix })];
}

/** Reports a disk whose size must be a multiple of 93 GB and is not. */
export function validateDisk({ type, size }: Judged, property: string): readonly Diagnostic[] {
  if (!hasSteps(type) || typeof size !== 'number' || size % DISK_STEP === 0) return [];
  const { message, allowed } = DISK_SIZES;
  return [problem(RESOURCE.diskStep, property, message, { given: `${size} GB`, allowed })];
}

function validateMachine(platform: unknown, resources: Judged, preemptible: boolean): readonly Diagnostic[] {
  const { cores, memory, coreFraction = 100, gpus = 0 } = resources;
  if (typeof platform !== 'string' || !isKnownPlatform(platform) || typeof gpus !== 'number') return [];
  if (typeof cores !== 'number' || typeof memory !== 'number' || typeof coreFraction !== 'number') return [];
  const found = sizeProblem(platform, { cores, memory, coreFraction, gpus, preemptible });
  if (found === undefined) return [];
  const { property, given, allowed } = found;
  const path = `${property === 'preemptible' ? 'schedulingPolicy' : 'resources'}.${property}`;
  return [problem(RESOURCE.size, path, 'the cloud does not offer this machine', { given, allowed })];
}

function validateMetadata(metadata: Judged): readonly Diagnostic[] {
  const sizes = Object.entries(metadata).flatMap(([key, value]) =>
    typeof value === 'string' ? [{ key, bytes: Buffer.byteLength(value) }] : [],
  );
  const large = sizes.filter(({ bytes }) => bytes > MOST_BYTES_OF_A_VALUE);
  const total = sizes.reduce((sum, { key, bytes }) => sum + bytes + Buffer.byteLength(key), 0);
  const tooMuch = (property: string, bytes: number, most: number): Diagnostic =>
    problem(RESOURCE.metadataSize, property, 'the metadata is too large', {
      given: `${bytes} bytes`,
      allowed: `at most ${most}`,
    });
  return [
    ...large.map(({ key, bytes }) => tooMuch(`metadata.${key}`, bytes, MOST_BYTES_OF_A_VALUE)),
    ...(total < MOST_BYTES ? [] : [tooMuch('metadata', total, MOST_BYTES - 1)]),
  ];
}
