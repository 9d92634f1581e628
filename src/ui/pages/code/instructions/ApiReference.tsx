/** A short reference for the program API. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeKeyNames } from '../../../lib/keyboardShortcuts';
import { API, PYTHON_API } from '../editor/apiMembers';
import { useDraftLanguage } from '../drafts/useDraftLanguage';

export function ApiReference(): ReactNode {
  const { t } = useTranslation();
  const language = useDraftLanguage();
  return (
    <div className="editor__api">
      <p>{t(`editor.api.intro.${language}`)}</p>
      {Object.entries(language === 'python' ? PYTHON_API : API).map(([type, members]) => (
        <Fragment key={type}>
          <h3>{t(`editor.api.${type}`)}</h3>
          <dl>
            {members.map(({ name, signature, doc }) => (
              <div key={name}>
                <dt>
                  <code>
                    <b>{name}</b>
                    {signature.slice(name.length)}
                  </code>
                </dt>
                <dd>{doc}</dd>
              </div>
            ))}
          </dl>
        </Fragment>
      ))}
      <p>{localizeKeyNames(t('editor.api.keys'))}</p>
    </div>
  );
}
