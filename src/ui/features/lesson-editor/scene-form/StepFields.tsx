/** The controls that tell a run in steps, and the field for a card of rules. */
import { Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { MAX_RULES } from '../../../../lessons/limits';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { generateRandomId } from '../../../lib/randomId';
import { useApp } from '../../../state/context/appContext';
import { draftStore, updateDraftScene } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { listRunGroup } from '../drafts/sceneGroupEdits';
import { addStep, canBeContinued, findOwnStart } from '../drafts/stepEdits';
import { LessonTextField } from './LessonTextField';
import { chooseScene } from './openSceneOnStage';
import { useEditorTexts } from './useEditorTexts';

interface Props {
  readonly scene: DraftScene;
  /** Undefined while the scene's end is unknown. */
  readonly endUs: number | undefined;
}

const describeRun = (scene: DraftScene): string => JSON.stringify(scene.scenario);

export function StepControls({ scene, endUs }: Props): ReactNode {
  const app = useApp();
  const { t } = useEditorTexts();
  const draft = useStore(draftStore.store, (state) => state.draft);
  const at = draft.scenes.findIndex(({ key }) => key === scene.key);
  const previous = draft.scenes[at - 1];
  const canContinue =
    previous !== undefined &&
    canBeContinued(draft, previous) &&
    describeRun(previous) === describeRun(scene) &&
    (scene.vary ?? scene.pool) === undefined &&
    listRunGroup(draft, scene).length === 1;
  const setContinues = async (isOn: boolean): Promise<void> =>
    updateDraftScene(
      scene.key,
      isOn
        ? { continues: true, from: undefined, beside: undefined }
        : await findOwnStart(draft, scene),
    );
  const add = (us: number): void => {
    const key = generateRandomId();
    draftStore.change(addStep(scene.key, key, us / 1000));
    void chooseScene(app, key);
  };
  return (
    <>
      {(scene.continues || canContinue) && (
        <Checkbox
          label={t('writing.continues')}
          checked={scene.continues === true}
          onChange={(isOn) => void setContinues(isOn)}
        />
      )}
      {endUs !== undefined && canBeContinued(draft, scene) && (
        <Button className="writing__wrapping" icon={Plus} onPress={() => add(endUs)}>
          {t('writing.addStep')}
        </Button>
      )}
    </>
  );
}

/** Lines beyond the limit join the last one, so that pasted text is not lost. */
export function splitLines(text: string, limit: number): readonly string[] {
  const lines = text.split('\n');
  const rest = lines.splice(limit - 1);
  return rest.length === 0 ? lines : [...lines, rest.join(' ')];
}

export function RulesField({
  scene: { key, rules, keepsPicture },
}: Pick<Props, 'scene'>): ReactNode {
  const { t } = useEditorTexts();
  const [startsOpen] = useState(rules !== undefined);
  return (
    <details className="disclosure writing__topic" open={startsOpen}>
      <summary>{t('writing.rulesCard')}</summary>
      <LessonTextField
        label={t('writing.rules', { most: MAX_RULES })}
        hint={t('writing.rulesHint')}
        value={rules?.join('\n') ?? ''}
        onType={(text) =>
          updateDraftScene(
            key,
            { rules: text === '' ? undefined : splitLines(text, MAX_RULES) },
            'rules',
          )
        }
      />
      {rules !== undefined && (
        <Checkbox
          label={t('writing.keepsPicture')}
          checked={keepsPicture === true}
          onChange={(isOn) => updateDraftScene(key, { keepsPicture: isOn || undefined })}
        />
      )}
    </details>
  );
}
