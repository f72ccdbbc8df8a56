import * as cdktf from 'cdktf';

/** cdktf's resource without its only validation, which runs `terraform version`. */
export class DataResource extends cdktf.DataResource {
  public constructor(...args: ConstructorParameters<typeof cdktf.DataResource>) {
    super(...args);
    this.node.validate = () => [];
  }
}
