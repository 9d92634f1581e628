/** Makes a scene an alternative of another scene, and names their pool. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { Select } from '../../../components/forms/Select';
import { TextField } from '../../../components/forms/TextField';
import { draftStore, getSceneDisplayTitle } from '../drafts/draftStoreInstance';
import type { DraftScene } from '../drafts/lessonDraft';
import { sanitizeSingleLineText } from '../drafts/lessonDraft';
import {
  getQuestionNumber,
  hasSteps,
  joinPool,
  leavePool,
  listPool,
  listRunGroup,
  renamePool,
} from '../drafts/sceneGroupEdits';
import { useEditorTexts } from './useEditorTexts';

export function PoolField({ scene }: { readonly scene: DraftScene }): ReactNode {
  const { t } = useEditorTexts();
  const draft = useStore(draftStore.store, (state) => state.draft);
  const { key, pool } = scene;
  // The name is applied on leaving the field, because a half-typed name could be another pool's.
  const [typed, setTyped] = useState<string | null>(null);
  const listAlternatives = (one: DraftScene): readonly DraftScene[] =>
    listPool(draft, one).filter((member) => member !== scene);
  // A pool is listed once, by its first scene.
  const others = draft.scenes.filter(
    (one) =>
      one.sourceKey === undefined && !hasSteps(draft, one) && listAlternatives(one)[0] === one,
  );
  const targets = others.filter(
    (one) =>
      (pool !== undefined && one.pool === pool) ||
      listRunGroup(draft, one).length === listRunGroup(draft, scene).length,
  );
  if (others.length === 0) return null;
  const format = (one: DraftScene): string =>
    listAlternatives(one)
      .map((member) => `${getQuestionNumber(draft, member)}. ${getSceneDisplayTitle(member)}`)
      .join(' / ');
  return (
    <>
      <Select
        label={t('writing.alternativeOf')}
        hint={`${t('writing.poolHint')} ${targets.length < others.length ? t('writing.poolParts') : ''}`}
        value={listAlternatives(scene)[0]?.key ?? ''}
        options={[
          { value: '', label: t('writing.noPool') },
          ...targets.map((one) => ({ value: one.key, label: format(one) })),
        ]}
        onChange={(target) =>
          draftStore.change(target === '' ? leavePool(key) : joinPool(key, target))
        }
      />

      {pool !== undefined && (
        <TextField
          label={t('writing.poolName')}
          dir="auto"
          maxLength={MAX_LABEL_CODE_POINTS}
          value={typed ?? pool}
          onChange={setTyped}
          onBlur={() => {
            const name = sanitizeSingleLineText(typed ?? pool, MAX_LABEL_CODE_POINTS).trim();
            setTyped(null);
            if (name !== '' && name !== pool) draftStore.change(renamePool(pool, name));
          }}
        />
      )}
    </>
  );
}
