import type { TextSink } from '../../system/text-sink';
import type { Task } from './tasks';

type Step = Pick<Task, 'id' | 'title'>;

/** Announces the steps of a run, with the numbers of the list that the operator has confirmed. */
export class StepCounter {
  private listed: readonly Step[] = [];
  private next = 0;

  public constructor(private readonly out: TextSink) {}

  /** Starts counting the steps of a list. */
  public expect(steps: readonly Step[]): void {
    this.listed = steps;
    this.next = 0;
  }

  /**
   * Announces a step, and the listed ones before it that are done or not needed. A step that is not in the list has no number.
   *
   * @returns Its label: `[2/5] install`.
   */
  public begin({ id, title }: Step): string {
    const index = this.listed.findIndex((step, i) => i >= this.next && step.id === id);
    while (this.next < index) this.out.write(`${this.labelAt(this.next++)}: nothing left to do\n`);
    const label = index < 0 ? id : this.labelAt(this.next++);
    this.out.write(`${label}: ${title}\n`);
    return label;
  }

  private labelAt(index: number): string {
    return `[${index + 1}/${this.listed.length}] ${this.listed[index]!.id}`;
  }
}
