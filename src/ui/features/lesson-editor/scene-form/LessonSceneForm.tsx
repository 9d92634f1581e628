/** The form with all editable fields of one lesson scene. */
import { Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { listAnswerSpecs } from '../../../../lessons';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { generateRandomId } from '../../../lib/randomId';
import { useApp } from '../../../state/context/appContext';
import { chooseScene } from './openSceneOnStage';
import type { DraftCheck } from '../drafts/checkDraft';
import { usePreviewInstance } from '../drafts/previewInstance';
import { isNarratedStep, omitsGivens } from '../../../../lessons/sceneSteps';
import { editDraftScene } from '../drafts/draftEdits';
import { findOwnStart, getSceneRange, getShownEnd, hasRules } from '../drafts/stepEdits';
import { RulesField, StepControls } from './StepFields';
import { addPart, hasSteps, listRunGroup } from '../drafts/sceneGroupEdits';
import { VariantsSection } from './VariantsSection';
import { DeleteSceneButton } from './DeleteSceneButton';
import { QuestionForm } from './QuestionForm';
import { ExerciseSuggestions } from './ExerciseSuggestions';
import { updateDraftScene, draftStore, getSceneDisplayTitle } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { sanitizeSingleLineText } from '../drafts/lessonDraft';
import { GivensPreview } from './GivensPreview';
import { CaptionField, NotesField, SayField, SectionField } from './SceneTextFields';
import { PlaceholderPreview } from './PlaceholderPreview';
import { omitTeacherNotes } from '../../../../lessons/studentsCopy';
import { buildLessonDocument } from '../drafts/buildLesson';
import { LessonLinkSection } from './LessonLinkSection';
import { SceneRangeSection } from './SceneTimeRangeSection';
import { ShortTextFields } from './ShortTextFields';
import { LessonTaskForm } from './TaskForm';
import { ShowSceneButton } from './OpenSceneRunButton';
import { isPreviewReady, useScenePreview } from './useScenePreview';
import { useEditorTexts } from './useEditorTexts';

interface Props {
  readonly scene: DraftScene;
  readonly check: DraftCheck | null;
}

export function LessonSceneForm({ scene, check }: Props): ReactNode {
  const app = useApp();
  const { t } = useEditorTexts();
  const draft = useStore(draftStore.store, (state) => state.draft);
  const { key, say = '', ask, task, scenario, from, until } = scene;
  const [source = scene] = listRunGroup(draft, scene);
  const at = draft.scenes.indexOf(scene);
  const isHomework = draft.mode === 'homework';
  const varies = source.vary !== undefined;
  const preview = useScenePreview(getSceneRange(draft, scene));
  const instance = usePreviewInstance(check, key);
  const played = instance?.ok === true ? instance.value : null;
  const specs = useMemo(() => {
    if (!isPreviewReady(preview)) return [];
    const range = { title: '', scenario, ...(from && { from }), ...(until && { until }) };
    return listAnswerSpecs({
      scene: range,
      continued: preview.continued,
      scenario: preview.scenario,
      algorithm: preview.run.algorithm,
    });
  }, [preview, scenario, from, until]);
  const addQuestion = (): void => {
    const partKey = generateRandomId();
    const formatTitle = (one: DraftScene, number: number): string =>
      sanitizeSingleLineText(
        t('writing.partTitle', { title: getSceneDisplayTitle(one), number }),
        MAX_LABEL_CODE_POINTS,
      );
    draftStore.change(addPart(key, partKey, formatTitle));
    void chooseScene(app, partKey);
  };
  const texts = (
    <>
      <ShowSceneButton scene={key} label={t(varies ? 'writing.loadBase' : 'writing.toStage')} />
      <SayField scene={scene} />
      <PlaceholderPreview text={say} preview={preview} instance={played} />
      {isPreviewReady(preview) && preview.scenario.timing === 'textbook' && !varies && (
        <>
          {!ask && !task && !isNarratedStep(draft.scenes, at) && (
            <Checkbox
              label={t('writing.givens')}
              checked={scene.givens !== false}
              onChange={(isOn) => updateDraftScene(key, { givens: isOn ? undefined : false })}
            />
          )}
          {!omitsGivens(draft.scenes, at) && <GivensPreview scene={scene} preview={preview} />}
        </>
      )}
      <NotesField scene={scene} />
    </>
  );
  const range = (
    <>
      {(scene.rules || (!ask && !task)) && <RulesField scene={scene} />}
      <SceneRangeSection scene={scene} preview={preview} />
      <StepControls
        scene={scene}
        endUs={isPreviewReady(preview) ? getShownEnd(scene, preview)?.us : undefined}
      />
    </>
  );
  return (
    <div className="stack stack--loose scene__form">
      <SectionField scene={scene} />
      {!isHomework && texts}
      {ask !== undefined && (
        <QuestionForm
          scene={key}
          ask={ask}
          specs={specs}
          preview={preview}
          varies={varies}
          instance={played}
        />
      )}
      {ask && scene.caption !== undefined && (
        <CaptionField scene={scene} label={t('writing.afterward')} />
      )}
      {task !== undefined && <LessonTaskForm scene={key} task={task} preview={preview} />}
      {task !== undefined && <p className="note">{t('writing.attempt')}</p>}
      {ask === undefined && task === undefined && !hasRules(scene) && (
        <ExerciseSuggestions
          scene={scene}
          preview={preview}
          specs={specs}
          prefersComputed={isHomework || varies}
        />
      )}
      {(ask || task) && !scene.continues && (
        <Button className="writing__wrapping" icon={Plus} onPress={addQuestion}>
          {t('writing.addPart')}
        </Button>
      )}
      {isPreviewReady(preview) &&
        (varies || scene.pool !== undefined || !hasSteps(draft, scene)) && (
          <VariantsSection
            scene={scene}
            source={source}
            preview={preview}
            check={check}
            instance={instance}
          />
        )}
      {isHomework ? (
        <details className="disclosure writing__topic">
          <summary>{t('writing.textAndRange')}</summary>
          <div className="stack stack--loose scene__form">
            {texts}
            {range}
          </div>
        </details>
      ) : (
        <>
          <ShortTextFields key={key} scene={scene} />
          {range}
          <LessonLinkSection
            label={t('writing.linkOne')}
            reason={null}
            lesson={async () => {
              const { pool: _, ...alone } = { ...scene, ...(source.vary && { vary: source.vary }) };
              const detach = editDraftScene(key, await findOwnStart(draft, scene));
              return omitTeacherNotes(
                await buildLessonDocument(detach({ title: scene.title, scenes: [alone] })),
              );
            }}
          />
        </>
      )}
      <DeleteSceneButton sceneKey={key} />
    </div>
  );
}
