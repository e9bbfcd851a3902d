import type { ExchangeFormat } from '@quorate/browsing/files';
import { useState } from 'preact/hooks';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { plural } from '../../parts/format.ts';
import { Dialog, Loading, Problem } from '../../parts/parts.tsx';
import { saveFile } from '../../parts/save-file.ts';
import { readPages } from '../read-pages.ts';
import { JobProgress } from './job-progress.tsx';
import { KeyPreview } from './key-preview.tsx';
import { useJob } from './use-job.ts';
import { useOverview } from './use-overview.ts';

const formats: Readonly<Record<ExchangeFormat, { readonly label: string; readonly type: string }>> = {
  json: { label: 'JSON, one key a line', type: 'application/x-ndjson' },
  csv: { label: 'CSV, for spreadsheets', type: 'text/csv' },
};

interface ExportDialogProps {
  readonly ranges: Parameters<typeof useOverview>[0];
  /** 0 for the latest. */
  readonly revision: number;
  readonly onClose: () => void;
}

/** Saves keys and their values as a file. */
export function ExportDialog({ ranges, revision, onClose }: ExportDialogProps) {
  const { value: overview, error } = useOverview(ranges, revision);
  const [format, setFormat] = useState<ExchangeFormat>('json');
  const job = useJob();
  const save = async (event: Event) => {
    event.preventDefault();
    if (overview === undefined) return;
    await job.start(async (signal, report) => {
      const { fileStart, linesOf } = await import('@quorate/browsing/files');
      const parts = [new Blob([fileStart(format)])];
      let done = 0;
      for await (const { keyValues } of readPages(ranges, overview.revision, signal)) {
        parts.push(new Blob([linesOf(keyValues, format)]));
        done += keyValues.length;
        report(done);
      }
      saveFile(
        new Blob(parts, { type: formats[format].type }),
        `keys-${overview.revision}.${format === 'json' ? 'jsonl' : 'csv'}`,
      );
    });
  };
  return (
    <Dialog title="Export keys" onClose={onClose} wide>
      <form onSubmit={save}>
        {error && <Problem error={error} />}
        {overview === undefined && !error && <Loading what="the keys" />}
        {overview && job.state === 'waiting' && (
          <>
            <KeyPreview overview={overview} />
            <fieldset class="choice">
              <legend class="unseen">Format</legend>
              {Object.entries(formats).map(([name, { label }]) => (
                <label key={name}>
                  <input
                    type="radio"
                    name="format"
                    checked={format === name}
                    onChange={() => setFormat(name as ExchangeFormat)}
                  />
                  {label}
                </label>
              ))}
            </fieldset>
          </>
        )}
        <JobProgress job={job} verb="Exported" total={overview?.count} />
        {job.state === 'stopped' && <p>No file was saved.</p>}
        <DialogActions
          onClose={onClose}
          action={`Export ${plural(overview?.count ?? 0, 'key')}`}
          isDisabled={!overview?.count}
          state={job.state}
        />
      </form>
    </Dialog>
  );
}
