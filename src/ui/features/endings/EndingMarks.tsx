/** Puts the letters of the endings on the diagram of Steps: on the messages, and beside the winner's lifeline. */
import type { ReactNode } from 'react';
import type { PlacedRow, StepDiagramLayout } from '../../../drawing/steps/diagramTypes';
import type { Point } from '../../../drawing/types';
import { groupBy } from '../../../lib/collections/groupBy';
import type { Ending } from './findEndings';
import { Arrow } from '../../../render/steps/StepDiagram';
import { useApp } from '../../state/context/appContext';
import type { Sweep } from './endingsStore';
import { findChoice, getLetter, isAlarming } from './endingsStore';

const SIZE = 19;

interface EndingMarksProps {
  readonly sweep: Sweep;
  readonly layout: StepDiagramLayout;
  readonly rows: readonly PlacedRow[];
}

export function EndingMarks({ sweep, layout, rows }: EndingMarksProps): ReactNode {
  const { session } = useApp();
  const chosen = findChoice(session)?.ending;
  const getY = (event: number): number => {
    const row = rows.find(({ until }) => until > event);
    return row === undefined ? layout.height : event < row.first ? row.top : row.y;
  };
  const placed: Point[] = [];
  /** A letter that would cover another one moves below it. */
  const renderLetter = (letter: string, point: Point): ReactNode => {
    const covered = placed.find(
      ({ x, y }) => Math.max(Math.abs(x - point.x), Math.abs(y - point.y)) < SIZE + 2,
    );
    if (covered) return renderLetter(letter, { x: point.x, y: covered.y + SIZE + 3 });
    placed.push(point);
    return (
      <g className="endings-mark__letter" transform={`translate(${point.x} ${point.y})`}>
        <rect x={-SIZE / 2} y={-SIZE / 2} width={SIZE} height={SIZE} rx={6} />
        <text y={4.5}>{letter}</text>
      </g>
    );
  };
  const renderCrash = ({ node, first, last }: NonNullable<Ending['span']>, letter: string) => {
    const [top, bottom] = chosen ? [chosen.events, chosen.events] : [first, last];
    const lane = layout.lanes.find((one) => one.node === node);
    if (!lane || bottom < rows[0]!.first || top >= rows.at(-1)!.until) return null;
    const x = Math.min(lane.x + Math.max(18, layout.pitch / 2), layout.width - SIZE / 2);
    const [y1, y2] = [getY(top), getY(bottom)];
    return (
      <>
        {y2 - y1 > SIZE && <path d={`M${x - 7} ${y1 + 3}H${x}V${y2 - 3}H${x - 7}`} />}
        {renderLetter(letter, { x, y: (y1 + y2) / 2 })}
      </>
    );
  };
  const listArrows = ({ messages }: Ending): StepDiagramLayout['arrows'] =>
    (chosen ? messages.slice(0, 1) : messages).flatMap((sent) =>
      layout.arrows.filter((arrow) => arrow.sent === sent),
    );
  const renderLoss = (ending: Ending, letter: string): ReactNode =>
    [...groupBy(listArrows(ending), ({ sent }) => session.trace.sent(sent).sentBy)].map(
      ([event, fan]) => <g key={event}>{renderLetter(letter, fan[0]!.middle)}</g>,
    );
  const renderLayer = (render: (ending: Ending, letter: string) => ReactNode): ReactNode =>
    sweep.rows.map(
      (ending, at) =>
        (chosen ?? ending) === ending && (
          <g key={at} className="endings-mark" data-alarm={isAlarming(ending) || undefined}>
            {render(ending, getLetter(at))}
          </g>
        ),
    );
  return (
    <>
      {renderLayer((ending) =>
        listArrows(ending).map((arrow) => (
          <Arrow key={arrow.sent} arrow={arrow} hasTip isPicked={false} />
        )),
      )}
      {renderLayer((one, letter) =>
        one.span ? renderCrash(one.span, letter) : renderLoss(one, letter),
      )}
    </>
  );
}
