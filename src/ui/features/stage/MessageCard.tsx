/**
 * A card beside the selected message that shows its fields and actions. The card stays in place
 * while the message travels on.
 */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId } from '../../../engine/protocol';
import { getPointOnCurve } from '../../../drawing/arrows/curves';
import type { FigureArrowMark } from '../../../drawing/step-figure/types';
import { createMessagePopoverAnchor } from '../../../drawing/layout/popoverPlacement';
import type { Point, StageScene } from '../../../drawing/types';
import { formatMessageField } from '../../../lib/programs/programValues';
import type { RunView } from '../../../session/types';
import { selectMessage } from '../../state/stores/selectionStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { MessageActions } from '../actions/MessageActions';
import { usePopoverPlacement } from '../../components/usePopoverPlacement';
import { Button } from '../../components/Button';
import { TruthNote } from '../notices/TruthNote';

/**
 * Returns the point halfway between a message's sender and receiver, which anchors the card of a
 * message that is not drawn.
 */
function getMidpoint(scene: StageScene, from: NodeId, to: NodeId): Point {
  const [a, b] = [from, to].map((id) => scene.nodes.find((node) => node.id === id));
  return a === undefined || b === undefined
    ? scene.table
    : { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}

const findArrow = (scene: StageScene | null, sent: number): FigureArrowMark | undefined =>
  scene?.stepFigure?.arrows.find((arrow) => arrow.sent.includes(sent));

/**
 * True once a frame has been painted since the message was selected. Until then, a normally hidden
 * message has no position to anchor the card to.
 */
function useHasPainted(): boolean {
  const { frames } = useApp();
  const [drawn, setDrawn] = useState(false);
  useEffect(() => {
    const off = frames.on('after', () => {
      off();
      setDrawn(true);
    });
    frames.invalidate();
    return off;
  }, [frames]);
  return drawn;
}

export interface MessageCardProps {
  readonly run: RunView;
  readonly sent: number;
  readonly scene: () => StageScene | null;
  /** The width available for the card: the cluster view's width minus any open panel. */
  readonly width: number;
}

export function MessageCard({ run, sent, scene, width }: MessageCardProps): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const card = useRef<HTMLElement>(null);
  useSessionTick();
  // A figure also has past messages, which can be changed as in Steps.
  const [canRewind] = useState(() => (findArrow(scene(), sent)?.fate ?? 'flying') !== 'flying');
  // The card loses its action buttons when the message arrives or is lost, and must then be
  // repositioned.
  const [height, setHeight] = useState(0);
  useEffect(() => {
    const element = card.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => setHeight(element.offsetHeight));
    observer.observe(element);
    return () => observer.disconnect();
  }, [sent]);
  const drawn = useHasPainted();
  useEffect(() => {
    if (drawn && stores.selection.getState().byKey) card.current?.focus();
  }, [drawn, stores.selection]);
  usePopoverPlacement(card, {
    scene,
    width,
    anchorKey: drawn ? String(sent) : '',
    contentKey: String(height),
    canScroll: false,
    getAnchor: (now) => {
      const { from, to } = run.trace.sent(sent);
      const arrow = findArrow(now, sent);
      const mark = arrow
        ? getPointOnCurve(arrow, 0.5)
        : now.messages.find((one) => one.sent === sent);
      return createMessagePopoverAnchor(now, mark ?? getMidpoint(now, from, to), from, to);
    },
  });
  if (sent >= run.trace.sends) return null;
  const record = run.trace.sent(sent);
  // After seeking backward, the message may not have been sent yet.
  if (record.sentBy >= run.playhead.event) return null;
  const message = run.message(sent);
  const fields = Object.entries(message).filter(([name]) => name !== 'type');
  const rows: readonly (readonly [string, string])[] = [
    [t('stage.card.from'), record.from],
    [t('stage.card.to'), record.to],
    [t('stage.card.sent'), t('stage.card.ms', { ms: record.sentUs / 1000 })],
    ...fields.map(
      ([name, value]) =>
        [
          name,
          formatMessageField(value ?? t('stage.card.none'), run.algorithm.programLanguage),
        ] as const,
    ),
  ];
  return (
    <section
      ref={card}
      className="floating message-card"
      tabIndex={-1}
      aria-label={t('stage.card', { name: record.name })}
    >
      <h2>{record.type}</h2>
      <Button
        label={t('stage.card.close')}
        icon={X}
        iconSize={18}
        onPress={() => selectMessage(stores.selection, null)}
      />
      <TruthNote />
      <dl>
        {rows.map(([name, value]) => (
          <div key={name} className="row row--spread">
            <dt className="muted">{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <MessageActions
        key={sent}
        sent={sent}
        canRewind={canRewind}
        onAct={() => selectMessage(stores.selection, null)}
      />
    </section>
  );
}
