import { useState } from 'preact/hooks';
import { noBytes } from '../gateway/bytes.ts';
import { modRevisionOf } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Dialog, Problem } from '../parts/parts.tsx';
import { useResponse } from '../shell/use-response.ts';
import { editableText } from '../values/editable-text.ts';
import { draftId, drafts } from './drafts.ts';
import { type EditDialogProps, EditForm, notExisting } from './edit-form.tsx';

/** Edits a key. If there is a draft, it continues with that. */
export function EditDialog(props: EditDialogProps) {
  const { name, prefix = noBytes, onClose } = props;
  const [current] = useState(props.current ?? notExisting);
  const [draft] = useState(() => drafts.peek().get(draftId(name)));
  const original = draft?.original ?? current.keyValue?.value ?? noBytes;
  const { value: loaded, error } = useResponse(
    () => Promise.all([editableText(original, draft?.form), import('../values/text-editor.tsx')]),
    [],
  );
  if (error) {
    return (
      <Dialog title="This value cannot be edited" onClose={onClose}>
        <Problem error={error} />
      </Dialog>
    );
  }
  if (loaded === undefined) return null;
  const [format, { TextEditor }] = loaded;
  const fresh = {
    key: name,
    typedName: keyText(name ?? prefix),
    original,
    text: format.text,
    form: format.form,
    modRevision: modRevisionOf(current),
    isReviewing: false,
  };
  return (
    <EditForm {...props} current={current} format={format} TextEditor={TextEditor} initial={{ ...fresh, ...draft }} />
  );
}
