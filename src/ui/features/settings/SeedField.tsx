/** The seed field, with a button that generates a random seed. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
import { TextField } from '../../components/forms/TextField';

export function SeedField(): ReactNode {
  const { t } = useTranslation();
  const { session, controls, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  const current = session.scenario.seed ?? '1';
  const [text, setText] = useState(current);
  useEffect(() => setText(current), [current, opened]);
  const commit = (): void => {
    const seed = text.trim();
    if (seed === '' || seed === current) setText(current);
    else controls.edit({ seed });
  };
  return (
    <div className="row row--nowrap">
      <TextField
        label={t('title.seed')}
        layout="cells"
        size={8}
        dir="auto"
        value={text}
        maxLength={80}
        autoComplete="off"
        spellCheck={false}
        onChange={setText}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit();
        }}
      />
      <ActionButton action="newSeed" />
    </div>
  );
}
