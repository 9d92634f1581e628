/** The Glossary dialog: all entries in alphabetical order, with a search field. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { glossaryTexts } from '../../../i18n/en/glossary';
import { glossaryPhrases } from '../../../i18n/en/glossaryPhrases';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { glossaryQueryStore } from './glossaryRequest';
import { TextField } from '../../components/forms/TextField';
import './glossary.css';

registerUiTranslations(glossaryTexts);

const IDS = Object.keys(glossaryPhrases);

export function GlossaryDialog(): ReactNode {
  const { t, i18n } = useTranslation();
  const [typed, setInput] = useState(glossaryQueryStore.getState);
  useEffect(() => glossaryQueryStore.setState(''), []);
  const query = typed.trim().toLowerCase();
  const entries = IDS.map((id) => ({
    id,
    name: t(`term.${id}.name`),
    text: t(`term.${id}.text`),
    source: i18n.exists(`term.${id}.source`) ? t(`term.${id}.source`) : null,
  }))
    .filter(({ name, text }) => `${name} ${text}`.toLowerCase().includes(query))
    .sort((a, b) => {
      // Entries whose name matches come before entries that only mention the query.
      const named =
        Number(b.name.toLowerCase().includes(query)) - Number(a.name.toLowerCase().includes(query));
      return named || a.name.localeCompare(b.name, i18n.language);
    });
  return (
    <div className="column">
      <TextField
        label={t('glossary.find')}
        hideLabel
        type="search"
        placeholder={t('glossary.find')}
        value={typed}
        onChange={setInput}
      />
      {entries.length === 0 && <p role="status">{t('glossary.none')}</p>}
      <div
        className="glossary__list"
        role="region"
        data-scrolls
        tabIndex={0}
        aria-label={t('glossary.title')}
      >
        <dl className="stack stack--loose">
          {entries.map(({ id, name, text, source }) => (
            <div key={id} className="divided">
              <dt className="strong">{name}</dt>
              <dd>
                {text}
                {source !== null && <p className="note">{t('glossary.source', { source })}</p>}
              </dd>
            </div>
          ))}
        </dl>
      </div>
    </div>
  );
}
