/** German sentences for the events of OTP's supervisors and applications. */

import type { Translation } from "../../../engine/world/messages.ts";

export const OTP_MESSAGES: Translation["events"] = {
  "otp.child_started": {
    novice: "Auf {node} startet {supervisor} {id} und passt von jetzt an darauf auf.",
    operator: "Auf {node} hat Supervisor {supervisor} das Kind {id} gestartet.",
  },
  "otp.child_start_failed": {
    novice: "Auf {node} ließ sich {id} nicht starten.",
    operator: "Auf {node} ließ sich {id} nicht starten: {reason}.",
  },
  "otp.child_terminated": {
    novice: "Auf {node} ist {id} zu Ende; {supervisor} passt darauf auf und entscheidet, was geschieht.",
    operator: "Auf {node} endete Kind {id} von Supervisor {supervisor} mit {reason}.",
  },
  "otp.child_restarted": {
    novice: "{id} auf {node} war zu Ende; {supervisor} passt darauf auf und hat ihn neu gestartet.",
    operator: "Auf {node} endete {id} mit {reason}; Supervisor {supervisor} hat ihn neu gestartet.",
  },
  "otp.restart_delayed": {
    novice:
      "{id} auf {node} scheitert immer wieder, darum wartet {supervisor} {delayUs} bis zum nächsten Versuch.",
    operator:
      "Auf {node} wartet Supervisor {supervisor} {delayUs}, bevor er {id} neu startet[, nach {failures:Fehler|Fehlern} in Folge].",
  },
  "otp.restart_intensity_reached": {
    novice: "Auf {node} geht öfter etwas kaputt, als {supervisor} neu starten darf: Er gibt auf.",
    operator:
      "Auf {node} sah Supervisor {supervisor} mehr als {intensity} Neustarts in {period} s und gibt auf.",
  },
  "otp.auto_shutdown": {
    novice: "Auf {node} ist {id} fertig, und damit hat {supervisor} nichts mehr zu tun: Auch er endet.",
    operator:
      "Auf {node} beendet das Ende des wichtigen Kindes {id} Supervisor {supervisor} (auto_shutdown).",
  },
  "otp.supervisor_gave_up": {
    novice:
      "Auf {node} hat {supervisor} mit allem, worauf er aufpasste, aufgehört; der über ihm entscheidet jetzt.",
    operator: "Auf {node} endete Supervisor {supervisor}; jetzt entscheidet sein eigener Supervisor.",
  },
  "otp.application_stopped": {
    novice: "Auf {node} hat die ganze Anwendung {name} aufgehört.",
    operator: "Auf {node} endete Anwendung {name}: {reason}.",
  },
};
