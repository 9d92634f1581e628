/** The numbered steps of a story, beside their sequence diagram. Each moves the playhead to its event. */
import { Bug, Eye, Zap } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { MessageName } from '../../../drawing/steps/storyDiagram';
import { counterexampleTexts } from '../../../i18n/en/simulate/counterexample';
import { stepsTexts } from '../../../i18n/en/steps';
import { registerUiTranslations, useTimeFormatter } from '../../../i18n/initTranslations';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';
import { Chip } from '../../components/Chip';
import { NodeHeads } from '../steps/NodeHeads';
import { RowDiagram } from '../steps/RowDiagram';
import { SentName } from '../steps/SentName';
import type { StoryStep } from './story';
import { getMoment } from './story';
import { useStoryLayout } from './useStoryLayout';
import type { StoryPosition } from './useStoryPosition';
import '../../../styles/stepDiagram.css';
import '../steps/steps.css';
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
    <span className="steps__text">
      <span className="muted">{number}.</span> <b>{subject}</b>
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
  const { nodes, names } = diagram;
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
      data-current={index === current}
    >
      <button
        type="button"
        className="steps__row"
        data-row={index}
        data-later={index > current || undefined}
        aria-current={index === current && 'step'}
        onClick={() => goTo(index)}
      >
        {step ? (
          <StepText {...step} number={index + 1} names={names[index] ?? []} />
        ) : (
          <>
            <span className="story-steps__verdict">
              {t(outcome.isViolation ? 'story.violation' : 'story.noViolation')}
            </span>{' '}
            <span className="steps__text">{outcome.text}</span>
          </>
        )}{' '}
        <time translate="no">{times.instant(getMoment(story, index).us)}</time>
      </button>
      <div className="steps__comment">
        {step?.note !== undefined && <p>{step.note}</p>}
        {(index === current || step?.kind !== 'protocol') &&
          step?.details?.map((detail, at) => <p key={at}>{detail}</p>)}
        {index === current && children}
      </div>
    </li>
  );
  return (
    <div className="story-steps">
      <div className="steps" style={{ '--count': nodes.length } as CSSProperties}>
        <NodeHeads nodes={nodes} />
        <div ref={sheet} className="steps__sheet">
          <div className="steps__lanes" />
          <ol ref={list} aria-label={t('story.steps')}>
            {[...steps, null].map(renderRow)}
          </ol>
          {drawn && <RowDiagram {...drawn} fadesFrom={null} picked={null} />}
        </div>
        {drawn?.layout.onlyNode && (
          <p className="steps__note">{t('steps.crowded', { node: drawn.layout.onlyNode })}</p>
        )}
      </div>
    </div>
  );
}
