<ExceptionReport><Exception exceptionCode="NoApplicableCode"><ExceptionText>no</ExceptionText></Exception></ExceptionReport>
