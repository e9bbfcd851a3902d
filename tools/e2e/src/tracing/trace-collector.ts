import { Server, ServerCredentials } from '@grpc/grpc-js';
// Later releases of this package lack the generated decoder.
import definitions from '@opentelemetry/otlp-transformer/build/src/generated/root.js';

/** A received span, with the values that tests need in plain form. */
export interface CollectedSpan {
  /** Identifies the member that sent it, taken from its resource. */
  readonly instance: string;
  readonly service: string;
  readonly scope: string;
  readonly traceId: string;
  readonly id: string;
  readonly parentId: string;
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number | boolean>>;
  readonly events: readonly string[];
  readonly startNs: bigint;
  readonly endNs: bigint;
}

interface Codec<T> {
  decode(bytes: Uint8Array): T;
  encode(message: object): { finish(): Uint8Array };
}

type Value = {
  stringValue?: string | null;
  boolValue?: boolean | null;
  intValue?: unknown;
  doubleValue?: number | null;
};
type Attribute = { key: string; value: Value };

interface ExportRequest {
  resourceSpans: {
    resource: { attributes: Attribute[] };
    scopeSpans: {
      scope: { name: string };
      spans: {
        traceId: Uint8Array;
        spanId: Uint8Array;
        parentSpanId: Uint8Array | null;
        name: string;
        attributes: Attribute[];
        events: { name: string }[];
        startTimeUnixNano: unknown;
        endTimeUnixNano: unknown;
      }[];
    }[];
  }[];
}

/** OpenTelemetry's official protocol definitions, generated from the .proto files. */
const { v1 } = (
  definitions as unknown as {
    opentelemetry: {
      proto: { collector: { trace: { v1: Record<string, Codec<never>> } } };
    };
  }
).opentelemetry.proto.collector.trace;
const request = v1.ExportTraceServiceRequest as Codec<ExportRequest>;
const response = v1.ExportTraceServiceResponse as Codec<object>;

/** A collector that receives spans with OTLP over gRPC and stores them. */
export class TraceCollector implements AsyncDisposable {
  readonly spans: CollectedSpan[] = [];
  readonly #server = new Server();
  #onSpans = () => {};
  #port = 0;

  private constructor() {
    const coder = {
      requestDeserialize: (bytes: Buffer) => request.decode(bytes),
      requestSerialize: (message: ExportRequest) => Buffer.from(request.encode(message).finish()),
      responseDeserialize: (bytes: Buffer) => response.decode(bytes),
      responseSerialize: (message: object) => Buffer.from(response.encode(message).finish()),
    };
    const path = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
    this.#server.addService(
      { Export: { path, requestStream: false, responseStream: false, ...coder } },
      {
        Export: (call: { request: ExportRequest }, respond: (error: null, message: object) => void) => {
          this.spans.push(...spansIn(call.request));
          this.#onSpans();
          respond(null, {});
        },
      },
    );
  }

  static async start(): Promise<TraceCollector> {
    const collector = new TraceCollector();
    collector.#port = await new Promise((resolve, reject) => {
      const bound = (error: Error | null, port: number) => (error ? reject(error) : resolve(port));
      collector.#server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), bound);
    });
    return collector;
  }

  get address(): string {
    return `127.0.0.1:${this.#port}`;
  }

  /** Resolves once this many spans with the given name prefix have arrived. Members send their spans every 5 s. */
  received(count: number, name: string): Promise<void> {
    return new Promise((resolve) => {
      this.#onSpans = () => {
        if (this.spans.filter((span) => span.name.startsWith(name)).length >= count) resolve();
      };
      this.#onSpans();
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.forceShutdown();
  }
}

function spansIn({ resourceSpans }: ExportRequest): CollectedSpan[] {
  return resourceSpans.flatMap(({ resource, scopeSpans }) => {
    const { 'service.name': service, 'service.instance.id': instance } = valuesOf(resource.attributes);
    return scopeSpans.flatMap(({ scope, spans }) =>
      spans.map((span) => ({
        service: String(service),
        instance: String(instance ?? ''),
        scope: scope.name,
        traceId: Buffer.from(span.traceId).toString('hex'),
        id: Buffer.from(span.spanId).toString('hex'),
        parentId: Buffer.from(span.parentSpanId ?? []).toString('hex'),
        name: span.name,
        attributes: valuesOf(span.attributes),
        events: span.events.map(({ name }) => name),
        startNs: BigInt(String(span.startTimeUnixNano)),
        endNs: BigInt(String(span.endTimeUnixNano)),
      })),
    );
  });
}

function valuesOf(attributes: readonly Attribute[]): Record<string, string | number | boolean> {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, plain(value)]));
}

/**
 * Missing fields are inherited from the prototype as null or zero, so the field that was sent is the message's own
 * property.
 */
function plain(value: Value): string | number | boolean {
  if (Object.hasOwn(value, 'stringValue')) return value.stringValue ?? '';
  if (Object.hasOwn(value, 'boolValue')) return value.boolValue ?? false;
  return Number(Object.hasOwn(value, 'intValue') ? String(value.intValue) : value.doubleValue);
}
