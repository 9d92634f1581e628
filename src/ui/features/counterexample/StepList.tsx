/** The numbered steps of a story, beside their sequence diagram. Each moves the playhead to its event. */
import { Bug, Eye, Zap } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { counterexampleTexts } from '../../../i18n/en/simulate/counterexample';
import { registerUiTranslations, useTimeFormatter } from '../../../i18n/initTranslations';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';
import { Chip } from '../../components/Chip';
import { MessageLegend, SequenceDiagram } from './SequenceDiagram';
import type { StoryStep } from './story';
import { getMoment } from './story';
import { useDiagramGrid } from './useDiagramGrid';
import type { StoryPosition } from './useStoryPosition';
import './stepList.css';

registerUiTranslations(counterexampleTexts);

/** The width of a character of a lane's name. */
const CHARACTER_PX = 8.5;

const ICONS = { bug: Bug, observation: Eye, fault: Zap } as const;

function StepText({ text, node, kind }: StoryStep): ReactNode {
  const { t } = useTranslation();
  const name = node === null ? '' : capitalizeNodeName(formatNodeNames(node));
  const subject = text.startsWith(`${name} `) ? name : '';
  return (
    <span>
      <b>{subject}</b>
      {text.slice(subject.length)}{' '}
      {kind !== 'protocol' && (
        <Chip tone={kind === 'bug' ? 'bad' : 'plain'} icon={ICONS[kind]}>
          {t(`story.${kind}`)}
        </Chip>
      )}
    </span>
  );
}

interface StepListProps extends StoryPosition {
  /** Is shown inside the current step. */
  readonly children?: ReactNode;
}

export function StepList({ story, current, goTo, children }: StepListProps): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { steps, outcome, diagram } = story;
  const { lanes } = diagram;
  const list = useRef<HTMLOListElement>(null);
  const grid = useDiagramGrid(list, lanes.length, steps.length + 1, current);
  useEffect(() => {
    list.current?.children[Math.max(0, current)]?.scrollIntoView({ block: 'nearest' });
  }, [current, story]);
  const isCrowded = lanes.some(
    ({ node }) => node.length * CHARACTER_PX > (grid?.laneWidth ?? Infinity),
  );
  const renderRow = (step: StoryStep | null, index: number): ReactNode => (
    <li
      key={index}
      data-outcome={step ? undefined : outcome.isViolation ? 'violation' : 'safe'}
      data-later={index > current}
    >
      <button type="button" aria-current={index === current && 'step'} onClick={() => goTo(index)}>
        <span className="story-steps__place">
          {step ? (
            <span className="visually-hidden">{index + 1}.</span>
          ) : (
            t(outcome.isViolation ? 'story.violation' : 'story.noViolation')
          )}
        </span>{' '}
        {step ? <StepText {...step} /> : <span>{outcome.text}</span>}{' '}
        <time>{times.instant(getMoment(story, index).us)}</time>
      </button>
      <div className="story-steps__details">
        {step?.note !== undefined && <p>{step.note}</p>}
        {step?.details?.map((detail, at) => (
          <p key={at} hidden={index !== current && step.kind === 'protocol'}>
            {detail}
          </p>
        ))}
        {index === current && children}
      </div>
    </li>
  );
  return (
    <div className="story-steps" style={{ '--lanes': lanes.length } as CSSProperties}>
      <div className="story-steps__head" aria-hidden>
        <div data-crowded={isCrowded}>
          {lanes.map(({ node }) => (
            <b key={node}>{node}</b>
          ))}
        </div>
        <div>
          <MessageLegend diagram={diagram} />
        </div>
      </div>
      <div className="story-steps__body">
        <ol ref={list} aria-label={t('story.steps')}>
          {[...steps, null].map(renderRow)}
        </ol>
        {grid && <SequenceDiagram {...{ diagram, steps, current, grid }} />}
      </div>
    </div>
  );
}
