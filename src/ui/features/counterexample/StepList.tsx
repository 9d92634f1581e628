/** The numbered steps of a story, beside their sequence diagram. Each moves the playhead to its event. */
import { Bug, Eye, Zap } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { LANE_HEADS_HEIGHT, layoutLaneHeads } from '../../../drawing/steps/layoutLaneHeads';
import type { MessageName } from '../../../drawing/steps/storyDiagram';
import { counterexampleTexts } from '../../../i18n/en/simulate/counterexample';
import { stepsTexts } from '../../../i18n/en/steps';
import { registerUiTranslations, useTimeFormatter } from '../../../i18n/initTranslations';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';
import { LaneHeads, StepDiagram } from '../../../render/steps/StepDiagram';
import { Chip } from '../../components/Chip';
import { SentName } from '../steps/SentName';
import type { StoryStep } from './story';
import { getMoment } from './story';
import { useStoryLayout } from './useStoryLayout';
import type { StoryPosition } from './useStoryPosition';
import '../../../styles/stepDiagram.css';
import './stepList.css';

registerUiTranslations({ ...counterexampleTexts, ...stepsTexts });

const ICONS = { bug: Bug, observation: Eye, fault: Zap } as const;

interface StepTextProps extends StoryStep {
  readonly number: number;
  readonly names: readonly MessageName[];
}

function StepText({ text, node, kind, number, names }: StepTextProps): ReactNode {
  const { t } = useTranslation();
  const name = node === null ? '' : capitalizeNodeName(formatNodeNames(node));
  const subject = text.startsWith(`${name} `) ? name : '';
  return (
    <span>
      <span className="story-steps__number">{number}.</span> <b>{subject}</b>
      {text.slice(subject.length)}{' '}
      {kind !== 'protocol' && (
        <Chip tone={kind === 'bug' ? 'bad' : 'plain'} icon={ICONS[kind]}>
          {t(`story.${kind}`)}
        </Chip>
      )}
      {/* The names label the arrows, and like them only repeat the text. */}
      <small aria-hidden>
        {names.map((group, at) => (
          <SentName key={at} group={group}>
            {group.from !== undefined && t('story.from', { node: group.from })}
          </SentName>
        ))}
      </small>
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
  const { run, nodes, names } = diagram;
  const sheet = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const drawn = useStoryLayout(sheet, diagram, current);
  useEffect(() => {
    list.current?.children[Math.max(0, current)]?.scrollIntoView({ block: 'nearest' });
  }, [current, story]);
  const renderRow = (step: StoryStep | null, index: number): ReactNode => (
    <li
      key={index}
      data-outcome={step ? undefined : outcome.isViolation ? 'violation' : 'safe'}
      data-later={index > current}
    >
      <button type="button" aria-current={index === current && 'step'} onClick={() => goTo(index)}>
        <span className="story-steps__place" data-row={index}>
          {!step && t(outcome.isViolation ? 'story.violation' : 'story.noViolation')}
        </span>{' '}
        {step ? (
          <StepText {...step} number={index + 1} names={names[index] ?? []} />
        ) : (
          <span>{outcome.text}</span>
        )}{' '}
        <time translate="no">{times.instant(getMoment(story, index).us)}</time>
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
    <div className="story-steps" style={{ '--lanes': nodes.length } as CSSProperties}>
      <div className="story-steps__head" aria-hidden>
        {drawn && (
          <svg viewBox={`0 0 ${drawn.layout.width} ${LANE_HEADS_HEIGHT}`}>
            <LaneHeads
              heads={layoutLaneHeads(run, drawn.layout.width, run.playhead.event, nodes)}
            />
          </svg>
        )}
      </div>
      <div ref={sheet} className="story-steps__body">
        <ol ref={list} aria-label={t('story.steps')}>
          {[...steps, null].map(renderRow)}
        </ol>
        {drawn && (
          <svg className="story-steps__diagram" aria-hidden>
            <g transform={`scale(${drawn.scale})`}>
              <StepDiagram layout={drawn.layout} />
            </g>
          </svg>
        )}
      </div>
      {drawn?.layout.onlyNode && (
        <p className="violation__aside">{t('steps.crowded', { node: drawn.layout.onlyNode })}</p>
      )}
    </div>
  );
}
