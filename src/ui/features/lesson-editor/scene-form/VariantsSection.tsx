/** Makes a scene differ between students: what is drawn at random, and which scenes are its alternatives. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { SceneDryRun, SceneTemplate } from '../../../../lessons';
import { listTemplateOptions, suggestTemplate } from '../../../../lessons';
import type { Result } from '../../../../scenario/types';
import { Checkbox } from '../../../components/forms/Checkbox';
import { AnswerSpreadTable } from './AnswerSpreadTable';
import type { DraftCheck } from '../drafts/checkDraft';
import { findLoadedScene } from '../drafts/checkDraft';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import { InstancePager } from './InstancePager';
import type { DraftScene } from '../drafts/lessonDraft';
import { PoolField } from './PoolField';
import { ProblemList } from '../../../components/ProblemList';
import type { LessonScenePreview } from '../drafts/simulateScenePreview';
import { TemplateFields } from './TemplateFields';

interface Props {
  readonly scene: DraftScene;
  /** The scene that has the run: `scene` itself, unless that is a part. */
  readonly source: DraftScene;
  readonly preview: LessonScenePreview;
  readonly check: DraftCheck | null;
  readonly instance: Result<SceneDryRun> | null;
}

export function VariantsSection({ scene, source, preview, check, instance }: Props): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const { key, vary } = source;
  const base = { scenario: preview.scenario, algorithm: preview.run.algorithm };
  const loaded = findLoadedScene(check, scene.key);
  const setTemplate = (next: SceneTemplate | undefined): void =>
    updateDraftScene(key, { vary: next });
  const turnOn = (): void => {
    // A fixed end would cut off the instances that take more rounds.
    const dropsEnd = base.scenario.timing === 'textbook' && source.until && 'atMs' in source.until;
    updateDraftScene(key, { vary: suggestTemplate(base), ...(dropsEnd && { until: undefined }) });
  };
  return (
    <section className="stack" aria-labelledby={id}>
      <h2 id={id} className="writing__heading">
        {t('writing.variants')}
      </h2>
      {source !== scene && (
        <p className="note">{t('writing.sharedRun', { title: source.title })}</p>
      )}
      <Checkbox
        label={t('writing.vary')}
        checked={vary !== undefined}
        onChange={(isOn) => (isOn ? turnOn() : setTemplate(undefined))}
      />
      {vary !== undefined && (
        <>
          <TemplateFields vary={vary} options={listTemplateOptions(base)} onChange={setTemplate} />
          <ProblemList problems={check?.problems.filter((one) => one.key === key) ?? []} />
          {check !== null && check.problems.every((one) => one.key !== key) && (
            <InstancePager scene={scene} source={source} check={check} instance={instance} />
          )}
          {instance !== null && loaded?.scene.ask !== undefined && (
            <AnswerSpreadTable scene={loaded} />
          )}
        </>
      )}
      {source === scene && <PoolField scene={scene} />}
    </section>
  );
}
