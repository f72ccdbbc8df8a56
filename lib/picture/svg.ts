import { toPrintable } from '../core/errors/printable';

/** A rectangle, in pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The colour of a label, by its meaning. */
export type Tone = 'blue' | 'grey' | 'good' | 'warn' | 'bad';

/** The light and the dark colour of each style. Plain rules, because not every viewer supports CSS variables. */
const COLOURS: readonly (readonly [selector: string, property: string, light: string, dark: string])[] = [
  ['text', 'fill', '#1b2330', '#e6ebf3'],
  ['text.grey', 'fill', '#545f70', '#a3aebf'],
  ['text.blue', 'fill', '#1d4ed8', '#b4c8ff'],
  ['text.good', 'fill', '#0b6e45', '#7ddcae'],
  ['text.warn', 'fill', '#7d5200', '#f0c869'],
  ['text.bad', 'fill', '#b02016', '#ffa198'],
  ['.page', 'fill', '#fcfdfe', '#11161f'],
  ['.zone', 'fill', '#f0f3f8', '#171e2a'],
  ['.card', 'fill', '#ffffff', '#1e2736'],
  ['.card,.rule', 'stroke', '#d3dae5', '#323e52'],
  ['.flow,.spare', 'stroke', '#3b66e0', '#7f9ff5'],
  ['rect.grey', 'fill', '#e7ebf1', '#2b3648'],
  ['rect.blue', 'fill', '#e0e9ff', '#1f3166'],
  ['rect.good', 'fill', '#d8f2e5', '#143a2b'],
  ['rect.warn', 'fill', '#fbefcf', '#3d3112'],
  ['rect.bad', 'fill', '#fde4e1', '#451e1d'],
];

const STYLE = [
  "text{font-family:Helvetica,Arial,'Liberation Sans',sans-serif}.bold{font-weight:700}.mid{text-anchor:middle}.end{text-anchor:end}",
  'path{fill:none}.flow{stroke-width:2}.spare{stroke-dasharray:4 4}',
  COLOURS.map(([selector, property, light]) => `${selector}{${property}:${light}}`).join(''),
  `@media (prefers-color-scheme:dark){${COLOURS.map(([selector, property, , dark]) => `${selector}{${property}:${dark}}`).join('')}}`,
].join('\n');

/** A generous letter width. Fonts are not measured, so that every machine writes the same bytes. */
const LETTER = 0.56;

/** Fits short bold words in DejaVu Sans too, the wide font that Linux falls back to. */
const BADGE_PADDING = 22;

/** A picture, drawn from back to front. */
export class Svg {
  private readonly elements: string[] = [];

  /** @param translate Gives each label in the language of the picture. */
  public constructor(private readonly translate: (label: string) => string = (label) => label) {}

  public rect({ x, y, width, height }: Box, style: string): void {
    this.elements.push(`<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="8" class="${style}"/>`);
  }

  public path(steps: string, style: 'flow' | 'spare' | 'rule'): void {
    this.elements.push(`<path d="${steps}" class="${style}"/>`);
  }

  /** @param room The maximum width. A longer string is shortened in the middle, because names differ at either end. */
  public text(x: number, y: number, size: number, label: string, style: string, room = Infinity): void {
    const text = this.translate(label);
    const letters = [...text];
    const most = Math.floor(room / (size * LETTER));
    const half = Math.floor((most - 1) / 2);
    const shown =
      letters.length <= most
        ? escapeXml(text)
        : `${escapeXml([...letters.slice(0, half), '…', ...letters.slice(-half)].join(''))}<title>${escapeXml(text)}</title>`;
    this.elements.push(`<text x="${x}" y="${y}" font-size="${size}" class="${style}">${shown}</text>`);
  }

  /** Draws text centred in a coloured box. */
  public bar(box: Box, text: string, tone: Tone): void {
    this.rect(box, tone);
    this.text(box.x + box.width / 2, box.y + box.height / 2 + 4, 12, text, `${tone} bold mid`, box.width);
  }

  /**
   * Draws a bar that is as wide as its text.
   * @returns Where the next one can begin.
   */
  public badge(x: number, y: number, text: string, tone: Tone): number {
    const width = Math.ceil(this.translate(text).length * 12 * LETTER) + BADGE_PADDING;
    this.bar({ x, y, width, height: 20 }, text, tone);
    return x + width + 4;
  }

  /** @param title A description of the picture, for screen readers. */
  public toString(width: number, height: number, title: string): string {
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">`,
      `<title>${escapeXml(this.translate(title))}</title>`,
      `<style>${STYLE}</style>`,
      `<rect width="${width}" height="${height}" rx="12" class="page"/>`,
      ...this.elements,
      '</svg>\n',
    ].join('\n');
  }
}

function escapeXml(text: string): string {
  return toPrintable(text).replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);
}
