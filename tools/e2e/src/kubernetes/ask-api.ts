const contentTypes: Readonly<Record<string, string>> = { PATCH: 'application/strategic-merge-patch+json' };

/**
 * Sends a request to an API server that needs no credentials. Resolves with the status of the response, or 0 if there
 * was none.
 */
export async function askApi(url: string, method: string, body: object, signal?: AbortSignal): Promise<number> {
  try {
    const response = await fetch(url, {
      method,
      headers: { 'content-type': contentTypes[method] ?? 'application/json' },
      body: JSON.stringify(body),
      signal: signal ?? null,
    });
    await response.arrayBuffer();
    return response.status;
  } catch {
    return 0;
  }
}
