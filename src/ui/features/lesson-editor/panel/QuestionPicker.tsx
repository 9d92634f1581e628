/** Offers the ways to add a question: writing one, or choosing among the practice templates by topic. */
import { ListChecks, Plus, Search } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { LessonScene, LoadedLessonScene } from '../../../../lessons';
import { loadPracticeTemplate } from '../../../../lessons';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { generateRandomId } from '../../../lib/randomId';
import type { TopicSummary } from '../../../state/catalog/lessons.precomputed';
import { practiceTopics } from '../../../state/catalog/lessons.precomputed';
import { useApp } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { addCurrentRunToLesson } from './addScenes';
import { BLANK_OPTIONS } from '../scene-form/ChoiceOptionsForm';
import { draftStore, getSceneDisplayTitle } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { closePicker, pickerStore } from '../drafts/pickerStore';
import { ProblemList } from '../../../components/ProblemList';
import { playInstance, showInstance } from '../drafts/previewInstance';
import {
  addAlternative,
  addReadyMadeQuestion,
  addTextOnlyQuestion,
  deleteDraftScene,
  getQuestionOrigin,
  joinPool,
  listRunGroup,
} from '../drafts/sceneGroupEdits';
import { useAsyncValue } from '../../../lib/useAsyncValue';

/** Returns the scene that gets an alternative, followed by its parts. Empty when adding a question. */
function useAlternativeTarget(): readonly DraftScene[] {
  const key = useStore(pickerStore, (state) => state.alternativeOf);
  const draft = useStore(draftStore.store, (state) => state.draft);
  const target = draft.scenes.find((scene) => scene.key === key);
  return target === undefined ? [] : listRunGroup(draft, target);
}

export function QuestionPicker(): ReactNode {
  const { t } = useTranslation();
  const [target, ...parts] = useAlternativeTarget();
  return (
    <div className="column writing__body">
      {target !== undefined && (
        <p className="callout">
          {t('writing.chooseAlternative', { title: getSceneDisplayTitle(target) })}{' '}
          {parts.length > 0 && t('writing.alternativeParts', { count: parts.length + 1 })}
        </p>
      )}
      {parts.length === 0 && <OwnQuestionButtons target={target} />}
      <h2 className="writing__heading">{t('writing.chooseQuestions')}</h2>
      <p className="note">{t('writing.readyMadeHint')}</p>
      <div>
        {practiceTopics.map((topic) => (
          <Topic key={topic.id} topic={topic} />
        ))}
      </div>
    </div>
  );
}

function OwnQuestionButtons({ target }: { readonly target: DraftScene | undefined }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const addTextOnly = (): void => {
    const key = generateRandomId();
    const ask = { text: '', options: BLANK_OPTIONS };
    const add = addTextOnlyQuestion(key, t('writing.type.choice'), ask);
    draftStore.change(target === undefined ? add : addAlternative(target.key, [add]));
    draftStore.openScene(key);
  };
  const addAboutRun = async (): Promise<void> => {
    await addCurrentRunToLesson(app);
    const { open } = draftStore.store.getState();
    if (target !== undefined && open !== null) draftStore.change(joinPool(open, target.key));
  };
  const browse = (): void => {
    closePicker();
    pageStore.setState({ dialog: 'scenarios' });
  };
  const buttons = [
    { key: 'writing.addTextOnly', icon: ListChecks, onPress: addTextOnly },
    { key: 'writing.askAboutRun', icon: Plus, onPress: () => void addAboutRun() },
    ...(target === undefined
      ? [{ key: 'writing.findScenario', icon: Search, onPress: browse }]
      : []),
  ];
  return (
    <>
      <h2 className="writing__heading">{t('writing.writeOwn')}</h2>
      <div className="row">
        {buttons.map(({ key, ...props }) => (
          <Button key={key} variant="outlined" {...props}>
            {t(key)}
          </Button>
        ))}
      </div>
    </>
  );
}

function Topic({ topic }: { readonly topic: TopicSummary }): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const count = useStore(
    draftStore.store,
    ({ draft }) => draft.scenes.filter(({ origin }) => origin?.startsWith(`${topic.id}/`)).length,
  );
  return (
    <details
      className="disclosure writing__topic"
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        {topic.title} {count > 0 && <span className="note">{t('writing.chosen', { count })}</span>}
      </summary>
      {isOpen && <TopicQuestions topic={topic} />}
    </details>
  );
}

function TopicQuestions({ topic }: { readonly topic: TopicSummary }): ReactNode {
  const lesson = useAsyncValue(useCallback(() => loadPracticeTemplate(topic.id), [topic]));
  return lesson?.scenes.map((loaded) => (
    <QuestionOffer key={loaded.scene.title} topic={topic} loaded={loaded} />
  ));
}

interface OfferProps {
  readonly topic: TopicSummary;
  readonly loaded: LoadedLessonScene;
}

/** Shows the question as it reads in an example instance. */
function QuestionOffer({ topic, loaded }: OfferProps): ReactNode {
  const app = useApp();
  const { scene, sharedBy = [scene] } = loaded;
  const example = useMemo(() => playInstance(loaded, ''), [loaded]);
  const copy = useStore(draftStore.store, ({ draft }) =>
    draft.scenes.find(({ origin }) => origin === getQuestionOrigin(topic.id, scene)),
  );
  const [target, ...parts] = useAlternativeTarget();
  const text = (scene.ask ?? scene.task)?.text;
  if (text === undefined) return null;
  if (!example.ok) return <ProblemList problems={example.problems} />;
  const add = (one: LessonScene) => addReadyMadeQuestion(generateRandomId(), topic, one, sharedBy);
  const companions = sharedBy.filter(({ title }) => title !== scene.title).slice(0, parts.length);
  const toggle = (): void => {
    if (copy !== undefined) return draftStore.change(deleteDraftScene(copy.key));
    if (target === undefined) draftStore.change(add(scene));
    else {
      draftStore.change(addAlternative(target.key, [scene, ...companions].map(add)));
      closePicker();
    }
    void showInstance(app, example.value);
  };
  return (
    <Checkbox
      className="writing__offer"
      label={
        <>
          <span>{scene.title}</span>
          <span className="note">{example.value.fill(text).replaceAll('**', '')}</span>
        </>
      }
      checked={copy !== undefined}
      disabled={target !== undefined && (copy !== undefined || companions.length < parts.length)}
      onChange={toggle}
    />
  );
}
