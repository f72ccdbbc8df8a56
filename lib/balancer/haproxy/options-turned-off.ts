import type { HaproxyOptions } from './options';
import type { HaproxyProps } from './sections';

/** The sections other than `defaults` that can have an option, and the keywords that replace it there. */
interface Place {
  readonly sections: readonly ('frontends' | 'backends')[];
  readonly replacedBy: readonly string[];
}

// haproxy rejects `no option` for these.
const WITHOUT_NO: Readonly<Partial<Record<keyof HaproxyOptions, Place>>> = {
  tcplog: { sections: ['frontends'], replacedBy: ['httplog'] },
  httplog: { sections: ['frontends'], replacedBy: ['tcplog'] },
  forwardfor: { sections: ['frontends', 'backends'], replacedBy: [] },
  'ssl-hello-chk': { sections: ['backends'], replacedBy: ['httpchk'] },
};

/**
 * Rewrites `false` options that haproxy cannot express with `no option`. If one section turns off an option from
 * `defaults`, the option moves from `defaults` into all the other sections.
 */
export function withOptionsTurnedOff(props: HaproxyProps): HaproxyProps {
  return (Object.keys(WITHOUT_NO) as (keyof HaproxyOptions)[]).reduce(withOneTurnedOff, props);
}

interface Section {
  readonly option?: HaproxyOptions;
  readonly httpchk?: unknown;
}

function withOneTurnedOff(props: HaproxyProps, name: keyof HaproxyOptions): HaproxyProps {
  const { defaults, frontends, backends } = props;
  const everywhere: readonly (Section | undefined)[] = [defaults, ...frontends, ...(backends ?? [])];
  if (!everywhere.some((section) => section?.option?.[name] === false)) return props;

  const { sections = [], replacedBy = [] } = WITHOUT_NO[name] ?? {};
  const inherited = defaults?.option?.[name];
  const settled = <T extends Section>(section: T, type: 'frontends' | 'backends'): T => {
    const own = section.option?.[name];
    const isReplaced = replacedBy.some((other) => isOn(section, other));
    const value = own ?? (sections.includes(type) && !isReplaced ? inherited : undefined);
    return withOption(section, name, value);
  };
  return {
    ...props,
    ...(defaults === undefined ? {} : { defaults: withOption(defaults, name, undefined) }),
    frontends: frontends.map((section) => settled(section, 'frontends')),
    ...(backends === undefined ? {} : { backends: backends.map((section) => settled(section, 'backends')) }),
  };
}

function isOn(section: Section, keyword: string): boolean {
  return keyword === 'httpchk'
    ? section.httpchk !== undefined
    : section.option?.[keyword as keyof HaproxyOptions] === true;
}

function withOption<T extends Section>(section: T, name: keyof HaproxyOptions, value: unknown): T {
  const { [name]: _, ...others } = section.option ?? {};
  if (value === undefined || value === false)
    return section.option === undefined ? section : { ...section, option: others };
  return { ...section, option: { ...others, [name]: value } };
}
