/** Shows a slide at the width of its container, in the preview and on paper. */
import type { CSSProperties, ReactNode } from 'react';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { SLIDE_VIEWBOX_SIZE } from '../../../export/renderRunSvg';
import { mapSlideLinks } from '../../../export/slides/phraseLinks';
import type { TextBox } from '../../../export/slides/slideLayouts';
import {
  CELL_PADDING,
  LINE_HEIGHT,
  LIST_INDENT,
  PARAGRAPH_GAP,
  POINTS_PER_UNIT,
  SLIDE_NUMBER,
  getSlideColor,
  placeTable,
  placeTexts,
} from '../../../export/slides/slideLayouts';
import type { DeckSlide, Frame, Paragraph } from '../../../export/slides/slideTypes';
import { getOptionLetter } from '../../../lessons/answerOptionLetters';

const toLength = (units: number): string => `${(100 * units) / SLIDE_VIEWBOX_SIZE.width}cqw`;

const toPosition = ({ x, y, width, height }: Frame): CSSProperties => ({
  left: toLength(x),
  top: toLength(y),
  width: toLength(width),
  height: toLength(height),
});

const JUSTIFICATIONS = { top: 'flex-start', middle: 'center', bottom: 'flex-end' } as const;

const toTextStyle = (text: TextBox): CSSProperties => ({
  ...toPosition(text),
  justifyContent: JUSTIFICATIONS[text.anchor],
  gap: `${PARAGRAPH_GAP}em`,
  color: getSlideColor(text.color),
  fontSize: toLength(text.points / POINTS_PER_UNIT),
  fontWeight: text.isBold ? 700 : 400,
  lineHeight: LINE_HEIGHT,
  textAlign: text.align,
});

function renderParagraph({ segments, item }: Paragraph, key: number): ReactNode {
  return (
    <div key={key} className="slide__paragraph">
      {item && (
        <span style={{ flex: `0 0 ${LIST_INDENT}em` }}>
          {item.style === 'letters' ? getOptionLetter(item.index) : item.index + 1}.
        </span>
      )}
      <span dir="auto">
        {segments.map(({ text, strong, link }, at) => {
          const content = strong ? <b key={at}>{text}</b> : text;
          return link ? (
            <a key={at} href={link} target="_blank" rel="noreferrer">
              {content}
            </a>
          ) : (
            content
          );
        })}
      </span>
    </div>
  );
}

function renderTable(rows: NonNullable<DeckSlide['table']>): ReactNode {
  const cellStyle = {
    padding: `0 ${toLength(CELL_PADDING)}`,
    borderBottom: `1px solid ${getSlideColor('line')}`,
  };
  return (
    <table style={toTextStyle(placeTable(rows))}>
      <tbody>
        {rows.map((cells, row) => (
          <tr key={row} style={{ height: `${100 / rows.length}%` }}>
            {cells.map((cell, column) => (
              <td key={column} style={cellStyle}>
                {renderParagraph(cell, 0)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface Props {
  readonly slide: DeckSlide;
  /** Null for a slide that is left out. */
  readonly number: number | null;
  /** The object URL of each picture, by its SVG. */
  readonly urls: ReadonlyMap<string, string>;
  /** A thumbnail lies inside a button, so its links are only text. */
  readonly isThumbnail?: boolean;
}

export const SlideView = memo(function SlideView({
  slide: linked,
  number,
  urls,
  isThumbnail,
}: Props): ReactNode {
  const { t } = useTranslation();
  const slide = isThumbnail ? { ...mapSlideLinks(linked, () => ''), link: linked.link } : linked;
  return (
    <div
      className="slide"
      style={{ background: getSlideColor('ground') }}
      aria-hidden={isThumbnail}
    >
      {placeTexts(slide, t('slides.link')).map((text) => (
        <div key={text.role} data-role={text.role} style={toTextStyle(text)}>
          {text.role === 'link' && !isThumbnail ? (
            <a href={slide.link} target="_blank" rel="noreferrer">
              {t('slides.link')}
            </a>
          ) : (
            text.paragraphs.map(renderParagraph)
          )}
        </div>
      ))}
      {slide.layout !== 'Title' && (
        <div data-role="number" style={toTextStyle(SLIDE_NUMBER)}>
          {number}
        </div>
      )}
      {slide.table && renderTable(slide.table)}
      {slide.pictures.map((picture, at) => (
        <img
          key={at}
          src={urls.get(picture.svg)}
          alt={picture.alt}
          loading={isThumbnail ? 'lazy' : 'eager'}
          style={toPosition(picture)}
        />
      ))}
    </div>
  );
});
