/** Writes a deck as a PowerPoint file. Load it on demand, because its library is large. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import type { Zippable } from 'fflate';
import PptxGenJS from 'pptxgenjs';
import { sanitizeXmlText } from '../svgTree';
import type { PlacedText, TextBox } from './slideLayouts';
import {
  CELL_PADDING,
  LAYOUTS,
  LIST_INDENT,
  PARAGRAPH_GAP,
  POINTS_PER_UNIT,
  getSlideColor,
  placeTable,
  placeTexts,
} from './slideLayouts';
import type { Deck, DeckSlide, Frame, Paragraph } from './slideTypes';

const FONT = 'Arial';

const toInches = (units: number): number => (units * POINTS_PER_UNIT) / 72;
const toHex = (name: Parameters<typeof getSlideColor>[0]): string => getSlideColor(name).slice(1);

const toPosition = ({ x, y, width, height }: Frame): PptxGenJS.PositionProps => ({
  x: toInches(x),
  y: toInches(y),
  w: toInches(width),
  h: toInches(height),
});

const toBoxOptions = (box: TextBox): PptxGenJS.TextPropsOptions => ({
  ...toPosition(box),
  fontSize: box.points,
  color: toHex(box.color),
  bold: box.isBold === true,
  align: box.align ?? 'left',
  valign: box.anchor,
  margin: 0,
});

function toRuns({ paragraphs, points, role }: PlacedText, url: string): PptxGenJS.TextProps[] {
  // The items of a list all name its first number.
  const numberStartAt = 1 + (paragraphs.find(({ item }) => item)?.item?.index ?? 0);
  return paragraphs.flatMap(({ segments, item }, line) =>
    segments.map(({ text, strong }, at) => ({
      text: sanitizeXmlText(text),
      options: {
        fontSize: points,
        bold: strong,
        breakLine: at === segments.length - 1,
        paraSpaceBefore: line === 0 ? 0 : PARAGRAPH_GAP * points,
        ...(role === 'link' && { hyperlink: { url }, color: toHex('ink') }),
        ...(item &&
          at === 0 && {
            bullet: {
              type: 'number',
              style: item.style === 'letters' ? 'alphaUcPeriod' : 'arabicPeriod',
              numberStartAt,
              indent: LIST_INDENT * points,
            },
          }),
      },
    })),
  );
}

function addTable(page: PptxGenJS.Slide, rows: NonNullable<DeckSlide['table']>): void {
  const box = placeTable(rows);
  const none = { type: 'none' } as const;
  const line = { type: 'solid', pt: 1, color: toHex('line') } as const;
  const padding = toInches(CELL_PADDING);
  const toCell = ({ segments }: Paragraph): PptxGenJS.TableCell => ({
    text: segments.map(({ text, strong }) => ({
      text: sanitizeXmlText(text),
      options: { bold: strong },
    })),
    options: { border: [none, none, line, none], margin: [0, padding, 0, padding] },
  });
  page.addTable(
    rows.map((cells) => cells.map(toCell)),
    {
      ...toPosition(box),
      rowH: toInches(box.height / rows.length),
      fontSize: box.points,
      color: toHex(box.color),
      valign: box.anchor,
    },
  );
}

function createPresentation(title: string): PptxGenJS {
  const file = new PptxGenJS();
  Object.assign(file, { title: sanitizeXmlText(title), subject: '', author: '', company: '' });
  file.layout = 'LAYOUT_WIDE';
  file.theme = { headFontFace: FONT, bodyFontFace: FONT };
  for (const [name, boxes] of Object.entries(LAYOUTS))
    file.defineSlideMaster({
      title: name,
      background: { color: toHex('ground') },
      objects: (['title', 'body'] as const).map((type) => ({
        placeholder: { options: { ...toBoxOptions(boxes[type]), name: type, type }, text: '' },
      })),
    });
  return file;
}

/**
 * The library repeats a paragraph's properties before each of its runs, which the file format does
 * not allow. The pictures are compressed already.
 */
function repairAndCompress(zip: Uint8Array): Uint8Array<ArrayBuffer> {
  const files: Zippable = {};
  for (const [name, bytes] of Object.entries(unzipSync(zip))) {
    if (name.endsWith('/')) continue;
    files[name] = name.startsWith('ppt/slides/slide')
      ? strToU8(strFromU8(bytes).replaceAll(/<\/a:r><a:pPr.*?<\/a:pPr>/g, '</a:r>'))
      : [bytes, { level: name.endsWith('.png') ? 0 : 6 }];
  }
  return zipSync(files);
}

/** `toPngUrl` renders an SVG document as a data URL. */
export async function writePowerPointFile(
  { title, slides }: Pick<Deck, 'title' | 'slides'>,
  linkLabel: string,
  toPngUrl: (svg: string) => Promise<string>,
): Promise<Uint8Array<ArrayBuffer>> {
  const file = createPresentation(title);
  for (const slide of slides) {
    const page = file.addSlide({ masterName: slide.layout });
    for (const text of placeTexts(slide, linkLabel)) {
      const { role } = text;
      const place =
        role === 'title' || role === 'body' ? { placeholder: role } : toBoxOptions(text);
      page.addText(toRuns(text, slide.link), { ...place, objectName: role });
    }
    if (slide.table) addTable(page, slide.table);
    for (const picture of slide.pictures) {
      const data = await toPngUrl(picture.svg);
      page.addImage({ ...toPosition(picture), data, altText: sanitizeXmlText(picture.alt) });
    }
    if (slide.notes !== '') page.addNotes(sanitizeXmlText(slide.notes));
  }
  return repairAndCompress((await file.write({ outputType: 'uint8array' })) as Uint8Array);
}
