import type { ButaneDropin, ButaneQuadlet, ButaneSystemd, ButaneUnit } from '../butane/config';
import { bool, objects, struct, text } from './field';

const byName = { key: 'name' };
const contentsLocal = text('contents_local', { json: undefined, since: 4 });

const DROPIN = struct<ButaneDropin>()({
  go: 'Dropin',
  fields: [text('contents'), contentsLocal, text('name', { required: true })],
});

const UNIT = struct<ButaneUnit>()({
  go: 'Unit',
  fields: [
    text('contents'),
    contentsLocal,
    objects('dropins', DROPIN, byName),
    bool('enabled'),
    bool('mask'),
    text('name', { required: true }),
  ],
});

const QUADLET = struct<ButaneQuadlet>()({
  go: 'Quadlet',
  fields: [
    text('contents'),
    contentsLocal,
    text('name', { required: true }),
    bool('rootful'),
    objects('dropins', DROPIN, {}),
  ],
});

/** The systemd units with their drop-ins, and the files from which podman generates units. */
export const SYSTEMD = struct<ButaneSystemd>()({
  go: 'Systemd',
  fields: [objects('units', UNIT, byName), objects('quadlets', QUADLET, {}, { json: undefined, since: 7 })],
});
