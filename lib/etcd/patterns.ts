import type { TextPattern } from '../core/schema/patterns';
import { LABEL_PATTERN } from '../core/schema/patterns';

/** The name of a CronJob: the names of its Jobs are 11 characters longer, and must fit into labels. */
export const CRON_JOB_NAME_PATTERN: TextPattern = {
  ...LABEL_PATTERN,
  form: 'at most 52 lower-case letters, digits and hyphens',
  maxLength: 52,
};

/** A name or address in a certificate. */
export const SAN_PATTERN: TextPattern = {
  pattern: /^(?:(?:\*\.)?[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?|[\dA-Fa-f]*:[\d.:A-Fa-f]*)$/,
  form: 'a DNS name or an IP address',
  maxLength: 253,
};

/** An amount of memory or disk. */
export const SIZE_PATTERN: TextPattern = {
  pattern: /^[1-9]\d{0,5}(?:Mi|Gi)$/,
  form: 'a size in Mi or Gi, for example 512Mi',
};

/** A non-zero duration. */
export const SPAN_PATTERN: TextPattern = {
  pattern: /^(?=.*[1-9])(?=\d)(?:\d{1,4}h)?(?:\d{1,5}m)?(?:\d{1,6}s)?$/,
  form: 'hours, minutes and seconds, for example 1h30m or 45s',
};
