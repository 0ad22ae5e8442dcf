/** A worker's side of delivering users' files: it asks the page, which answers on a port of its own. */

export interface AttachmentRequest {
  readonly wantsAttachment: string;
}

export function requestAttachment(reference: string): Promise<Uint8Array> {
  const { port1, port2 } = new MessageChannel();
  const request: AttachmentRequest = { wantsAttachment: reference };
  self.postMessage(request, { transfer: [port2] });
  return new Promise((resolve, reject) => {
    port1.onmessage = ({ data }: MessageEvent<Uint8Array | undefined>) => {
      port1.close();
      if (data === undefined) reject(new Error("this tab does not have it"));
      else resolve(data);
    };
  });
}
