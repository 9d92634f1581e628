/** Asks for the address at which students open Conclave. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { TextField } from '../../components/forms/TextField';
import { parseCourseSite } from '../../lib/shareUrl';
import { pageStore } from '../../state/stores/globalUiStore';

interface Props {
  readonly site: string | null;
  readonly offersPublishing: boolean;
  /** An empty `site` removes it. */
  readonly onChoose: (site: string) => void;
  readonly onCancel: (() => void) | null;
}

export function CourseSiteForm({ site, offersPublishing, onChoose, onCancel }: Props): ReactNode {
  const { t } = useTranslation();
  const [text, setText] = useState(site ?? '');
  const [error, setError] = useState<string>();
  const submit = (): void => {
    const parsed = parseCourseSite(text);
    if ('site' in parsed) onChoose(parsed.site);
    else setError(t(`site.${parsed.problem}`));
  };
  return (
    <form
      className="stack"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <TextField
        label={t('site.address')}
        hint={t('site.hint')}
        error={error}
        placeholder={t('site.example')}
        inputMode="url"
        autoCapitalize="none"
        spellCheck={false}
        value={text}
        onChange={(typed) => {
          setText(typed);
          setError(undefined);
        }}
      />
      <div className="row">
        <Button variant="outlined" onPress={submit}>
          {t('site.save')}
        </Button>
        {onCancel !== null && <Button onPress={onCancel}>{t('site.cancel')}</Button>}
        {site !== null && <Button onPress={() => onChoose('')}>{t('site.remove')}</Button>}
        {site === null && offersPublishing && (
          <Button variant="link" onPress={() => pageStore.setState({ dialog: 'publish' })}>
            {t('site.none')}
          </Button>
        )}
      </div>
    </form>
  );
}
