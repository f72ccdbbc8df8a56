import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import type { Schema } from '../../core/schema/schema';
import { instance, object, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import { validateImage } from '../image';

/** Props of `MemberForm.systemd`. */
export interface SystemdFormProps {
  /** The binary on the host, for example `/usr/local/bin/etcd`. */
  readonly program: string;
}

/** Props of `MemberForm.staticPod`. */
export interface StaticPodFormProps {
  /** The image with `etcd`, pinned to a version tag or a digest. */
  readonly image: string;
}

/** How members run on their hosts. */
export class MemberForm {
  /** As a systemd unit, `etcd.service`. */
  public static systemd(props: SystemdFormProps): MemberForm {
    const table = object<SystemdFormProps>({ program: required(text(PLAIN_PATH_PATTERN)) });
    return new MemberForm(checkProps('', table, props).program, undefined);
  }

  /** As a static Pod of a standalone kubelet, `etcd.yaml`. */
  public static staticPod(props: StaticPodFormProps): MemberForm {
    const table = object<StaticPodFormProps>({ image: required(text(IMAGE_PATTERN)) });
    return new MemberForm(undefined, checkProps('', table, props, ({ image }) => validateImage(image, 'image')).image);
  }

  private constructor(
    /** The binary that the unit runs; undefined for static Pods. */
    public readonly program: string | undefined,
    /** The image of a static Pod; undefined for units. */
    public readonly image: string | undefined,
  ) {}
}

/** The schema of a MemberForm prop. */
export const MEMBER_FORM: Schema<MemberForm> = instance(
  'MemberForm.systemd(...) or MemberForm.staticPod(...)',
  (value) => {
    const form = value as Partial<MemberForm> | null;
    return typeof form === 'object' && form !== null && (form.program ?? form.image) !== undefined;
  },
);
